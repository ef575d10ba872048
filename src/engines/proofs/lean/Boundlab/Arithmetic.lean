import Lean.Elab.Tactic.ElabTerm
import Lean.Meta.Tactic.Assert
import Boundlab.Basic

/-!
Reads the formulas inside exported proofs faster than Lean's own elaborator, which searches for the types and instances of every operator.
The statement of a theorem is read by Lean itself.
-/
namespace Boundlab.Arithmetic
open Lean Meta Elab Term

def operators {R : Type} [Reals R] {E : Type} [Space R E] (a : R) (u : E) (n : Nat) : List R × List E :=
  ([a + a, a - a, a * a, a / a, a ^ n, -a, n, 0, 1, 2], [u + u, u - u, a * u, u / a])

/-- The types R and E, and the terms of `operators` for them. -/
structure Operators where
  (R E : Expr) (numbers vectors : Array Expr)

def readOperators : MetaM Operators := do
  let some space := (← getLocalInstances).find? (·.className == ``Space) | throwError "there is no space"
  let #[R, reals, E] := (← instantiateMVars (← inferType space.fvar)).getAppArgs | throwError "there is no space"
  let pair := ((← getConstInfo ``operators).value!.beta #[R, reals, E, space.fvar]).bindingBody!.bindingBody!.bindingBody!
  let entries (list : Expr) := (list.listLit?.get!).2.toArray
  return ⟨R, E, entries pair.appFn!.appArg!, entries pair.appArg!⟩

mutual
/-- Fails if an operand is neither a real number nor a vector. -/
partial def read (O : Operators) (stx : Syntax) : OptionT TermElabM Expr := do
  if let some n := stx.isNatLit? then
    return if n < 2 then O.numbers[7 + n]! else O.numbers[9]!.replace fun e => if e == mkRawNatLit 2 then some (mkRawNatLit n) else none
  if let some i := [``«term_+_», ``«term_-_», ``«term_*_», ``«term_/_»].idxOf? stx.getKind then return ← binary O i stx[0] stx[2]
  match stx.getKind with
  | ``«term_^_» => power O stx[0] stx[2]
  | ``«term-_» => return O.numbers[5]!.appFn!.app (← read O stx[1])
  | ``Parser.Term.paren => read O stx[1]
  | kind =>
    if kind == ``Parser.Term.typeAscription && stx[3][0].getId == `R then
      let e ← read O stx[1]
      return if (← instantiateMVars (← inferType e)).isConstOf ``Nat then O.numbers[6]!.appFn!.app e else e
    if let some known := (← getLCtx).findFromUserName? stx.getId then return known.toExpr
    instantiateMVars (← (withSynthesize (elabTerm stx none) : TermElabM _))
partial def binary (O : Operators) (i : Nat) (left right : Syntax) : OptionT TermElabM Expr := do
  let (a, b) := (← read O left, ← read O right)
  let types := [← instantiateMVars (← inferType a), ← instantiateMVars (← inferType b)]
  guard (types.all fun type => type == O.R || type == O.E)
  return mkApp2 (if types.contains O.E then O.vectors else O.numbers)[i]!.appFn!.appFn! a b
partial def power (O : Operators) (base exponent : Syntax) : OptionT TermElabM Expr := do
  let n ← match exponent.isNatLit? with
    | some n => pure (mkNatLit n)
    | none => instantiateMVars (← (withSynthesize (elabTermEnsuringType exponent (mkConst ``Nat)) : TermElabM _))
  return mkApp2 O.numbers[4]!.appFn!.appFn! (← read O base) n
end

syntax (name := arithmetic) "arithmetic%" num term:max term:max term:max : term
@[term_elab arithmetic] def elabArithmetic : TermElab := fun stx expected => do
  let (i, a, b) := (stx[1].toNat, stx[2], stx[3])
  unless (← expected.mapM instantiateMVars).any (·.isConstOf ``Nat) do
    let O ← readOperators
    if let some e ← (if i < 4 then binary O i a b else power O a b).run then return e
  elabTerm stx[4] expected

/-- Like `have`, which keeps the proof in the context, where it slows down every later step. -/
elab "fact " name:ident " : " statement:term " := " proof:term : tactic => Tactic.withMainContext do
  let type ← instantiateMVars (← withSynthesize (elabType statement))
  let value ← instantiateMVars (← withSynthesize (elabTermEnsuringType proof type))
  Tactic.liftMetaTactic fun goal => return [(← (← goal.assert name.getId type value).intro1P).2]

scoped macro_rules
  | `($a + $b) => `(arithmetic% 0 $a $b (binop% HAdd.hAdd $a $b))
scoped macro_rules
  | `($a - $b) => `(arithmetic% 1 $a $b (binop% HSub.hSub $a $b))
scoped macro_rules
  | `($a * $b) => `(arithmetic% 2 $a $b (binop% HMul.hMul $a $b))
scoped macro_rules
  | `($a / $b) => `(arithmetic% 3 $a $b (binop% HDiv.hDiv $a $b))
scoped macro_rules
  | `($a ^ $b) => `(arithmetic% 4 $a $b (rightact% HPow.hPow $a $b))
end Boundlab.Arithmetic
