import Lean.Elab.Tactic.ElabTerm
import Lean.Meta.Tactic.AuxLemma
import Lean.Meta.Tactic.Replace
import Boundlab.Polynomial

/-! The tactics `algebra` and `positivity`. They only assemble proofs, which the kernel checks, so they need not be trusted. -/
namespace Boundlab
open Lean.Grind Std Space
variable {R : Type} [Reals R] {E : Type} [Space R E]

namespace Algebra
theorem by_products {a b : E} (h : ∀ c, ⟪a, c⟫ = ⟪b, c⟫) : a = b := definite a b (by rw [inner_sub, h]; grind)
theorem add_pos {a b : R} (ha : 0 ≤ a) (hb : 0 < b) : 0 < a + b := by grind
theorem even (a : R) : 0 ≤ a ^ 2 := of_eq (square_nonneg a) (by grind)
theorem sq_nonneg (a : E) : 0 ≤ sq a := inner_self a
theorem next_pos (n : Nat) : (0 : R) < (n + 1 : Nat) := cast_pos (Nat.succ_pos n)
theorem weaker {a : R} (h : 0 < a) : 0 ≤ a := le_of_lt h
theorem not_zero {a : R} (h : 0 < a) : a ≠ 0 := by grind
theorem squared {a b : R} (h : a ^ 2 = b) : a * a = b := by grind
theorem cast_of (n : Nat) : (n : R) = OfNat.ofNat n := (Semiring.ofNat_eq_natCast n).symm
theorem cast_mul (m n : Nat) : ((m * n : Nat) : R) = m * n := Semiring.natCast_mul m n
theorem cast_add (m n : Nat) : ((m + n : Nat) : R) = m + n := Semiring.natCast_add m n
theorem blend_pos (u : R) (d : Nat) (a b : R) (low : 0 ≤ u) (high : 0 ≤ 1 - u) (ha : 0 < a) (hb : 0 < b) : 0 < blend u d a b := by
  rcases Classical.em (0 < u) with h | h
  · exact add_pos (mul_nonneg (pow_nonneg high d) (weaker ha)) (mul_pos (pow_pos h d) hb)
  · have one := OrderedRing.zero_lt_one (R := R)
    exact pos_add (mul_pos (pow_pos (by grind) d) ha) (mul_nonneg (pow_nonneg low d) (weaker hb))

open Lean Meta Elab Tactic

/-- A proof that a number is nonnegative, or positive. -/
structure Signed where
  (isStrict : Bool) (proof : Expr)
  deriving Inhabited
/-- A proof of the value of a term, or of its square. -/
structure Equation where
  (isRoot : Bool) (value proof : Expr)
/-- R and E with their instances, and the hypotheses by the terms that they are about. -/
structure Setting where
  (reals space : Array Expr)
  signs : ExprMap Signed := {}
  equations : ExprMap Equation := {}
  vectors : ExprMap Equation := {}

def node (name : Name) (args : Array Expr) : Expr := mkAppN (mkConst name) args
def Setting.use (S : Setting) (name : Name) (args : Array Expr) : Expr := node name (S.reals ++ args)
def Setting.weak (S : Setting) (a : Expr) (h : Signed) : Expr := if h.isStrict then S.use ``weaker #[a, h.proof] else h.proof
def Setting.without (S : Setting) (e : Expr) : Setting := { S with equations := S.equations.erase e }

/-- Reads `0 ≤ a`, `0 < a` and `Has`. -/
def signStatement? (type : Expr) : Option (Bool × Expr) := match type.getAppFnArgs with
  | (``LT.lt, #[_, _, z, a]) => if z.nat? == some 0 then some (true, a) else none
  | (``LE.le, #[_, _, z, a]) => if z.nat? == some 0 then some (false, a) else none
  | (``Has, #[_, _, s, a]) => if s.isConstOf ``Sign.strict then some (true, a) else if s.isConstOf ``Sign.weak then some (false, a) else none
  | _ => none

def setting : MetaM Setting := do
  let some one := (← getLocalInstances).find? (·.className == ``Reals) | throwError "there are no real numbers"
  let R := (← inferType one.fvar).appArg!
  let space ← match (← getLocalInstances).find? (·.className == ``Space) with
    | some other => pure #[(← inferType other.fvar).appArg!, other.fvar]
    | none => pure #[R, mkApp2 (mkConst ``numberLine) R one.fvar]
  let mut S : Setting := { reals := #[R, one.fvar], space }
  for known in ← getLCtx do
    if known.isImplementationDetail then continue
    let (h, type) := (known.toExpr, (← instantiateMVars known.type).cleanupAnnotations)
    if let some (isStrict, a) := signStatement? type then
      if isStrict || !S.signs.contains a then S := { S with signs := S.signs.insert a ⟨isStrict, h⟩ }
    else if let (name, #[T, a, b]) := type.getAppFnArgs then
      if a == b || name != ``Eq && name != ``Rewrites then continue
      if T != R then
        if name == ``Rewrites then S := { S with vectors := S.vectors.insert a ⟨false, b, h⟩ }
      else if name == ``Eq && a.isAppOf ``HPow.hPow && a.appArg!.nat? == some 2 then
        let r := a.appFn!.appArg!
        S := { S with equations := S.equations.insert r ⟨true, b, S.use ``squared #[r, b, h]⟩ }
      else S := { S with equations := S.equations.insert a ⟨false, b, h⟩ }
  return S

/-- Whether `algebra` takes a term apart. Any other term is an atom. -/
def isArithmetic (e : Expr) : Bool := match e.getAppFn.constName? with
  | some ``HPow.hPow => e.appArg!.nat?.isSome
  | some name => [``HAdd.hAdd, ``HSub.hSub, ``HMul.hMul, ``HDiv.hDiv, ``Neg.neg, ``OfNat.ofNat, ``Space.inner, ``sq, ``blend, `Boundlab.above].contains name
  | none => false

/-- Moves the cast of a natural number inwards. -/
def Setting.cast? (S : Setting) (e : Expr) : Option Expr := do
  guard (e.isAppOf ``Nat.cast || e.isAppOf ``NatCast.natCast)
  if let some n := e.appArg!.nat? then return S.use ``cast_of #[mkRawNatLit n]
  match e.appArg!.getAppFnArgs with
  | (``HAdd.hAdd, #[_, _, _, _, m, n]) => S.use ``cast_add #[m, n]
  | (``HMul.hMul, #[_, _, _, _, m, n]) => S.use ``cast_mul #[m, n]
  | _ => none

/-- Finds the sign of a number from a hypothesis, or from the signs of its parts. -/
partial def sign (S : Setting) (term : Expr) : OptionT MetaM Signed := do
  let e := term.consumeMData.headBeta
  if let some known := S.signs[e]? then return known
  let both (a b : Expr) (strict weak : Name) : OptionT MetaM Signed := do
    let (p, q) := (← sign S a, ← sign S b)
    return if p.isStrict && q.isStrict then ⟨true, S.use strict #[a, b, p.proof, q.proof]⟩ else ⟨false, S.use weak #[a, b, S.weak a p, S.weak b q]⟩
  if let some n := e.nat? then return ⟨n > 0, S.use (if n > 0 then ``num_pos else ``num_nonneg) #[mkRawNatLit (n - 1)]⟩
  match e.getAppFnArgs with
  | (``HAdd.hAdd, #[_, _, _, _, a, b]) =>
    let (p, q) := (← sign S a, ← sign S b)
    if p.isStrict then return ⟨true, S.use ``pos_add #[a, b, p.proof, S.weak b q]⟩
    return ⟨q.isStrict, S.use (if q.isStrict then ``add_pos else ``add_nonneg) #[a, b, p.proof, q.proof]⟩
  | (``HMul.hMul, #[_, _, _, _, a, b]) => both a b ``mul_pos ``mul_nonneg
  | (``HDiv.hDiv, #[_, _, _, _, a, b]) => both a b ``div_pos ``div_nonneg
  | (``HPow.hPow, #[_, _, _, _, a, n]) =>
    if let some p ← optional (sign S a) then return ⟨p.isStrict, S.use (if p.isStrict then ``pow_pos else ``pow_nonneg) #[a, p.proof, n]⟩
    guard (n.nat? == some 2)
    return ⟨false, S.use ``even #[a]⟩
  | (``blend, #[_, _, u, d, a, b]) =>
    let rest ← mkSub (← mkNumeral S.reals[0]! 1) u
    let (p, q) := (← sign S a, ← sign S b)
    guard (p.isStrict && q.isStrict)
    return ⟨true, S.use ``blend_pos #[u, d, a, b, S.weak u (← sign S u), S.weak rest (← sign S rest), p.proof, q.proof]⟩
  | (``Nat.cast, #[_, _, n]) | (``NatCast.natCast, #[_, _, n]) =>
    if let some (m + 1) := n.nat? then return ⟨true, S.use ``next_pos #[mkNatLit m]⟩
    if let some (m, more + 1) ← optional (isOffset? n) then return ⟨true, S.use ``next_pos #[mkNatAdd m (mkNatLit more)]⟩
    return ⟨false, S.use ``cast_nonneg #[n]⟩
  | (``abs, #[_, _, a]) => return ⟨false, S.use ``abs_nonneg #[a]⟩
  | (``sq, #[_, _, _, _, a]) => return ⟨false, S.use ``sq_nonneg (S.space.push a)⟩
  | _ => failure

/-- Applies the equations between vectors, but not in the arguments of atoms. Returns the new term and a proof, if anything changes. -/
partial def rewriteVectors (S : Setting) (term : Expr) : MetaM (Option (Expr × Expr)) := do
  let e := term.consumeMData.headBeta
  if let some one := S.vectors[e]? then
    let some (value, proof) ← rewriteVectors { S with vectors := S.vectors.erase e } one.value | return some (one.value, ← mkExpectedTypeHint one.proof (← mkEq e one.value))
    return some (value, ← mkEqTrans (← mkExpectedTypeHint one.proof (← mkEq e one.value)) proof)
  if S.vectors.isEmpty || !isArithmetic e || e.nat?.isSome then return none
  let (f, a) := (e.appFn!, e.appArg!)
  if e.isAppOf ``sq || e.isAppOf ``Neg.neg then return ← (← rewriteVectors S a).mapM fun (b, h) => return (f.app b, ← mkCongrArg f h)
  match ← rewriteVectors S f.appArg!, ← rewriteVectors S a with
  | none, none => return none
  | none, some (b, h) => return some (f.app b, ← mkCongrArg f h)
  | some (c, g), none => return some (mkApp2 f.appFn! c a, ← mkCongrFun (← mkCongrArg f.appFn! g) a)
  | some (c, g), some (b, h) => return some (mkApp2 f.appFn! c b, ← mkCongr (← mkCongrArg f.appFn! g) h)

/-- The variables of a formula, its rules with their proofs, and the divisors whose sign is unknown. -/
structure Variables where
  numbers : Array Expr := #[]
  index : ExprMap Nat := {}
  vectors : Array Expr := #[]
  rules : Array (Nat × Expr × Option Expr) := #[]
  unsigned : Array Expr := #[]
  /-- Parameters come first, terms made of them from 2048 on, then inner products, and from 8192 on terms made of these. -/
  tier : Nat := 0
abbrev Reify := StateRefT Variables MetaM
def reach (tier : Nat) : Reify Unit := modify fun all => { all with tier := max all.tier tier }

mutual
/-- Returns the variable of a number. A new variable comes after those in its rule. -/
partial def variableOf (S : Setting) (tier : Nat) (term : Expr) : Reify Nat := do
  let e := term.consumeMData.headBeta
  if let some i := (← get).index[e]? then reach (i / 2048 * 2048); return i
  let isCompound := isArithmetic e
  let rule : Option Equation ←
    if isCompound then pure (some ⟨false, e, ← mkEqRefl e⟩)
    else if let some one := S.equations[e]? then
      let some (value, proof) ← rewriteVectors S one.value | pure (some one)
      pure (some ⟨false, value, ← mkEqTrans (← mkExpectedTypeHint one.proof (← mkEq e one.value)) proof⟩)
    else (S.cast? e).mapM fun h => return ⟨false, (← inferType h).appArg!, h⟩
  let before ← modifyGet fun all => (all.tier, { all with tier := if isCompound && e.nat?.isNone then tier else 0 })
  let value ← rule.mapM fun one => number (if isCompound then S else S.without e) (if isCompound then tier else 0) one.value
  let i := (← get).tier + (← get).numbers.size
  modify fun all => { all with numbers := all.numbers.push e, index := all.index.insert e i }
  reach before
  if let (some one, some b) := (rule, value) then
    modify fun all => { all with rules := all.rules.push (2 * i, node (if one.isRoot then ``Rule.root else ``Rule.is) #[mkRawNatLit i, b], one.proof) }
  return i
partial def number (S : Setting) (tier : Nat) (term : Expr) : Reify Expr := do
  let e := term.consumeMData.headBeta
  if let some n := e.nat? then return node ``Num.of #[mkRawNatLit n]
  unless isArithmetic e do return node ``Num.var #[mkRawNatLit (← variableOf S tier e)]
  match e.getAppFnArgs with
  | (``HAdd.hAdd, #[_, _, _, _, a, b]) => return node ``Num.add #[← number S tier a, ← number S tier b]
  | (``HSub.hSub, #[_, _, _, _, a, b]) => return node ``Num.sub #[← number S tier a, ← number S tier b]
  | (``HMul.hMul, #[_, _, _, _, a, b]) => return node ``Num.mul #[← number S tier a, ← number S tier b]
  | (``Neg.neg, #[_, _, a]) => return node ``Num.neg #[← number S tier a]
  | (``HPow.hPow, #[_, _, _, _, a, n]) => return node ``Num.pow #[← number S tier a, mkRawNatLit n.nat?.get!]
  | (``HDiv.hDiv, #[_, _, _, _, a, b]) =>
    let (top, i) := (← number S tier a, ← variableOf S tier b)
    unless (← get).rules.any (·.1 == 2 * i + 1) do
      let proof := if let some ⟨true, h⟩ := (← (sign S b).run) then some (S.use ``not_zero #[b, h]) else none
      modify fun all => { all with rules := all.rules.push (2 * i + 1, node ``Rule.divides #[mkRawNatLit i], proof)
                                   unsigned := if proof.isSome then all.unsigned else all.unsigned.push b }
    return node ``Num.div #[top, mkRawNatLit i]
  | (``Space.inner, #[_, _, _, _, u, v]) => reach 8192; return node ``Num.inner #[← vector S u, ← vector S v]
  | _ => number S tier (← withTransparency .all (unfoldDefinition e))
partial def vector (S : Setting) (term : Expr) : Reify Expr := do
  let e := term.consumeMData.headBeta
  if e.nat? == some 0 then return mkConst ``Vec.zero
  match e.getAppFnArgs with
  | (``HAdd.hAdd, #[_, _, _, _, a, b]) => return node ``Vec.add #[← vector S a, ← vector S b]
  | (``HSub.hSub, #[_, _, _, _, a, b]) => return node ``Vec.sub #[← vector S a, ← vector S b]
  | (``HMul.hMul, #[_, _, _, _, c, a]) => return node ``Vec.mul #[mkRawNatLit (← variableOf S 2048 c), ← vector S a]
  | (``HDiv.hDiv, #[_, _, _, _, a, c]) =>
    return node ``Vec.mul #[mkRawNatLit (← variableOf S 2048 (← mkAppM ``HDiv.hDiv #[← mkNumeral S.reals[0]! 1, c])), ← vector S a]
  | _ =>
    if let some i := (← get).vectors.findIdx? (· == e) then return node ``Vec.var #[mkRawNatLit i]
    modifyGet fun all => (node ``Vec.var #[mkRawNatLit all.vectors.size], { all with vectors := all.vectors.push e })
end

/-- Proves that two numbers are equal. -/
def proveEqual (S : Setting) (left right : Expr) : MetaM Expr := do
  let rewritten (e : Expr) : MetaM (Expr × Expr) := do return (← rewriteVectors S e).getD (e, ← mkEqRefl e)
  let ((l, hl), (r, hr)) := (← rewritten left, ← rewritten right)
  let ((a, b), all) ← (do return (← number S 2048 l, ← number S 2048 r) : Reify _).run {}
  let mut (rules, claimed, holds) := ([], mkConst ``True, mkConst ``trivial)
  for (_, rule, proof) in all.rules.qsort (·.1 < ·.1) do
    let some proof := proof | continue
    let type ← inferType proof
    (rules, claimed, holds) := (rule :: rules, mkAnd type claimed, node ``And.intro #[type, claimed, proof, holds])
  let list ← mkListLit (mkConst ``Rule) rules
  let test := node ``vanishes #[list, node ``minus #[node ``Num.poly #[a], node ``Num.poly #[b]]]
  -- A new lemma empties the cache of instances, which is still valid.
  let cache := (← get).cache
  let some passed ← observing? (withOptions (Elab.async.set · false) do mkAuxLemma [] (← mkEq test (toExpr true)) (← mkEqRefl (toExpr true)))
    | throwError "the two sides differ as functions of {all.vectors} and {all.numbers.filter (!isArithmetic ·)}, with unknown signs of {all.unsigned}"
  modify ({ · with cache })
  let table (type : Expr) (values : Array Expr) : MetaM Expr := do
    let padded ← if values.isEmpty then pure #[← mkNumeral type 0] else pure values
    if h : 0 < padded.size then return mkApp2 (mkConst ``among) type (← (RArray.ofArray padded h).toExpr type id) else unreachable!
  let proof := S.use ``sound (S.space ++ #[← table S.reals[0]! all.numbers, ← table S.space[0]! all.vectors, list, a, b, holds, mkConst passed])
  mkEqTrans hl (← mkEqTrans (← mkExpectedTypeHint proof (← mkEq l r)) (← mkEqSymm hr))

def target : TacticM Expr := return (← instantiateMVars (← getMainTarget)).cleanupAnnotations

/-- Proves that a sum, product, quotient or power of numbers with known signs is nonnegative or positive. -/
elab "positivity" : tactic => withMainContext do
  let (S, goal) := (← setting, ← target)
  let some (isStrict, a) := signStatement? goal | throwError "this is not about a sign: {goal}"
  let some p ← (sign S a).run | throwError "the sign is unknown: {goal}"
  unless p.isStrict || !isStrict do throwError "this may be 0: {goal}"
  closeMainGoal `positivity (if isStrict then p.proof else S.weak a p)

/-- Proves an equation between numbers or vectors. It uses the values of atoms, the squares of roots, and the signs of divisors. -/
elab "algebra" : tactic => do
  let S ← withMainContext setting
  if (← target).getAppArgs[0]? != some S.reals[0]! then evalTactic (← `(tactic| refine by_products fun _ => ?_))
  withMainContext do
    let (_, #[_, left, right]) := (← target).getAppFnArgs | throwError "this is not an equation"
    closeMainGoal `algebra (← proveEqual S left right)

/-- Abstracts a term, but not in the arguments of atoms. -/
partial def outside (term e : Expr) : Expr :=
  if e == term then .bvar 0 else if e.nat?.isSome || !(isArithmetic e || e.isEq) then e else mkAppN e.getAppFn (e.getAppArgs.map (outside term))
/-- Rewrites the goal with equations, but not in the arguments of atoms. -/
elab "unroll" "[" equations:term,* "]" : tactic => withMainContext do
  for one in equations.getElems do
    let h ← instantiateMVars (← elabTerm one none)
    let some (type, left, right) := (← instantiateMVars (← inferType h)).cleanupAnnotations.eq? | throwErrorAt one "this is not an equation"
    let body := outside left (← target)
    replaceMainGoal [← (← getMainGoal).replaceTargetEq (body.instantiate1 right) (← mkCongrArg (.lam `a type body .default) h)]
end Algebra

theorem two : (0 : R) ≤ 2 := by positivity
end Boundlab
