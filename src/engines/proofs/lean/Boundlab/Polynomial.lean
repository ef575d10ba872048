import Lean.Data.RArray
import Boundlab.Basic

/-! Decides equations between rational functions of numbers and inner products by a computation in the kernel. -/
namespace Boundlab
open Lean.Grind Std Space
variable {R : Type} [Reals R] {E : Type} [Space R E]

theorem mul_zero (w : R) {a : R} (h : 0 = a) : 0 = w * a := by rw [← h]; grind
theorem Equal.of_eq {a b : R} (h : 0 = b) (e : a = b) : 0 = a := by rw [e]; exact h
theorem Equal.add {a b : R} (ha : 0 = a) (hb : 0 = b) : 0 = a + b := by grind
theorem Equal.sub {a b : R} (h : a = b) : 0 = b - a := by grind
theorem Equal.of_sub {a b : R} (h : 0 = b - a) : a = b := by grind

namespace Algebra
noncomputable section

/-- The integer a - b, or low + x_v high, where low has only variables before v. The kernel runs recursors faster than matches. -/
inductive Poly | const (a b : Nat) | node (low : Poly) (v : Nat) (high : Poly)
open Poly
def Poly.at (x : Nat → R) : Poly → R
  | const a b => a - b
  | node l v h => l.at x + x v * h.at x
def pick {α : Type} (c : Bool) (a b : α) : α := Bool.rec b a c
theorem pick_is {α : Type} (P : α → Prop) {c : Bool} {a b : α} (ha : c = true → P a) (hb : c = false → P b) : P (pick c a b) := by
  cases c; exact hb rfl; exact ha rfl
theorem neither {v w : Nat} (a : w.blt v = false) (b : v.blt w = false) : w = v := by
  rw [← Bool.not_eq_true, Nat.blt_eq] at a b; omega
def join (l : Poly) (v : Nat) : Poly → Poly := Poly.rec (fun a b => pick (a.beq b) l (node l v (const a b))) (fun a w b _ _ => node l v (node a w b))
def plus : Poly → Poly → Poly := Poly.rec
  (fun a b => Poly.rec (fun c d => const (a.add c) (b.add d)) (fun _ w h low _ => node low w h))
  (fun _ v h low high => Poly.rec (fun c d => node (low (const c d)) v h) (fun l' w h' inner _ =>
    pick (w.blt v) (node (low (node l' w h')) v h) (pick (v.blt w) (node inner w h') (join (low l') v (high h')))))
def scaled (a b : Nat) (p : Poly) : Poly := pick (a.beq b) (const 0 0)
  (Poly.rec (fun c d => const ((a.mul c).add (b.mul d)) ((a.mul d).add (b.mul c))) (fun _ w _ low high => node low w high) p)
def times : Poly → Poly → Poly := Poly.rec scaled
  (fun l v h low high => Poly.rec (fun c d => scaled c d (node l v h)) (fun l' w h' a b =>
    pick (w.blt v) (node (low (node l' w h')) v (high (node l' w h')))
      (pick (v.blt w) (node a w b) (plus (low (node l' w h')) (node (const 0 0) v (high (node l' w h')))))))

variable (x : Nat → R)
theorem pick_at {c : Bool} {a b : Poly} {r : R} : (c = true → a.at x = r) → (c = false → b.at x = r) → (pick c a b).at x = r :=
  pick_is (fun p : Poly => p.at x = r)
theorem join_is (l v) : ∀ h, (join l v h).at x = l.at x + x v * h.at x
  | const a b => pick_at x (fun e => by simp only [Poly.at, Nat.eq_of_beq_eq_true e]; grind) (fun _ => rfl)
  | node .. => rfl
theorem plus_is (p q) : (plus p q).at x = p.at x + q.at x := by
  induction p generalizing q with
  | const a b => induction q with
    | const c d => show ((a + c : Nat) : R) - (b + d : Nat) = _; simp only [Poly.at, Semiring.natCast_add]; grind
    | node l w h low _ => show (plus (const a b) l).at x + _ = _; rw [low]; exact Semiring.add_assoc ..
  | node l v h low high => induction q with
    | const c d => show (plus l (const c d)).at x + _ = _; rw [low]; simp only [Poly.at]; clear low high; grind
    | node l' w h' inner _ =>
      refine pick_at x (fun _ => ?_) (fun a => pick_at x (fun _ => ?_) (fun b => ?_))
      · show (plus l (node l' w h')).at x + _ = _; rw [low]; simp only [Poly.at]; clear low high; grind
      · show (plus (node l v h) l').at x + _ = _; rw [inner]; exact Semiring.add_assoc ..
      · show (join (plus l l') v (plus h h')).at x = _; rw [join_is, low, high, neither a b]; simp only [Poly.at]; clear low high; grind
theorem scaled_is (a b p) : (scaled a b p).at x = (a - b) * p.at x := by
  refine pick_at x (fun e => by simp only [Poly.at, Nat.eq_of_beq_eq_true e]; grind) (fun _ => ?_)
  induction p with
  | const c d => show ((a * c + b * d : Nat) : R) - (a * d + b * c : Nat) = _; simp only [Poly.at, Semiring.natCast_add, Semiring.natCast_mul]; grind
  | node l w h low high => simp only [Poly.at, low, high]; clear low high; grind
theorem times_is (p q) : (times p q).at x = p.at x * q.at x := by
  induction p generalizing q with
  | const a b => exact scaled_is x a b q
  | node l v h low high => induction q with
    | const c d => exact (scaled_is x c d (node l v h)).trans (CommSemiring.mul_comm ..)
    | node l' w h' one two =>
      refine pick_at x (fun _ => ?_) (fun _ => pick_at x (fun _ => ?_) (fun _ => ?_))
      · show (times l (node l' w h')).at x + x v * (times h (node l' w h')).at x = _; simp only [low, high, Poly.at]; clear low high one two; grind
      · show (times (node l v h) l').at x + x w * (times (node l v h) h').at x = _; simp only [one, two, Poly.at]; clear low high one two; grind
      · show (plus (times l (node l' w h')) (node (const 0 0) v (times h (node l' w h')))).at x = _
        simp only [plus_is, low, high, Poly.at]; clear low high one two; grind

/-- `put` substitutes b for x_v, `cleared` clears the denominator if x_v = 1/b, and `half` takes the even or odd part if x_v² = b. -/
def put (v : Nat) (b : Poly) : Poly → Poly := Poly.rec const (fun l w h _ high => pick (w.beq v) (plus l (times b high)) (node l w h))
def cleared (v : Nat) (b : Poly) : Poly → Poly → Poly := Poly.rec (fun c d sum => plus sum (const c d))
  (fun l w h _ high sum => pick (w.beq v) (high (times b (plus sum l))) (plus sum (node l w h)))
def half (v : Nat) (b : Poly) : Poly → Bool → Poly := Poly.rec (fun c d odd => pick odd (const 0 0) (const c d))
  (fun l w h _ high odd => pick (w.beq v) (pick odd (high false) (plus l (times b (high true)))) (pick odd (const 0 0) (node l w h)))
theorem nothing : (const 0 0).at x = 0 := by simp only [Poly.at]; grind
theorem put_is {v b} (e : x v = b.at x) (p) : (put v b p).at x = p.at x := by
  induction p with
  | const => rfl
  | node l w h _ high =>
    refine pick_at x (fun same => ?_) (fun _ => rfl)
    show (plus l (times b (put v b h))).at x = _; rw [plus_is, times_is, high, ← e, Nat.eq_of_beq_eq_true same]; rfl
theorem cleared_is {v b} (e : b.at x * x v = 1) (p sum) : (cleared v b p sum).at x = 0 → sum.at x + p.at x = 0 := by
  induction p generalizing sum with
  | const => exact (plus_is x ..).symm.trans
  | node l w h low high =>
    refine pick_is (fun p : Poly => p.at x = 0 → _) (fun same zero => ?_) (fun _ => (plus_is x ..).symm.trans)
    have := high _ zero
    rw [times_is, plus_is] at this; rw [Nat.eq_of_beq_eq_true same, Poly.at]; clear low high zero; grind
theorem half_is {v b} (e : x v * x v = b.at x) (p) : p.at x = (half v b p false).at x + x v * (half v b p true).at x := by
  have whole (a : R) : a = a + x v * (const 0 0).at x := by rw [nothing]; grind
  induction p with
  | const => exact whole _
  | node l w h low high =>
    show _ = (pick (w.beq v) (plus l (times b (half v b h true))) (node l w h)).at x + x v * (pick (w.beq v) (half v b h false) (const 0 0)).at x
    cases same : w.beq v
    · exact whole _
    · simp only [pick, plus_is, times_is, Poly.at, Nat.eq_of_beq_eq_true same]; clear low whole; grind

/-- Formulas. Divisors and the coefficients of vectors are variables, which a rule defines. -/
inductive Vec | zero | var (i : Nat) | add (a b : Vec) | sub (a b : Vec) | mul (i : Nat) (a : Vec)
inductive Num | of (n : Nat) | var (i : Nat) | add (a b : Num) | sub (a b : Num) | mul (a b : Num) | neg (a : Num) | pow (a : Num) (n : Nat)
  | div (a : Num) (i : Nat) | inner (u v : Vec)
/-- Gives the value of a variable or its square, or states that it is not 0. -/
inductive Rule | is (i : Nat) (a : Num) | root (i : Nat) (a : Num) | divides (i : Nat)

variable (s : Nat → R) (w : Nat → E)
def Vec.value : Vec → E := Vec.rec 0 (fun i => w (i % 64)) (fun _ _ a b => a + b) (fun _ _ a b => a - b) (fun i _ a => s i * a)
def Num.value : Num → R := Num.rec (fun n => OfNat.ofNat n) s (fun _ _ a b => a + b) (fun _ _ a b => a - b) (fun _ _ a b => a * b) (fun _ a => -a)
  (fun _ n a => a ^ n) (fun _ i a => a / s i) (fun u v => ⟪u.value s w, v.value s w⟫)
def Rule.holds : Rule → Prop := Rule.rec (fun i a => s i = a.value s w) (fun i a => s i * s i = a.value s w) (fun i => s i ≠ 0)
def AllHold : List Rule → Prop := List.rec True (fun one _ rest => one.holds s w ∧ rest)
/-- The variables of polynomials are those of formulas, their inverses, and products of two vectors. -/
def variables (n : Nat) : R := if n % 3 = 0 then s (n / 3) else if n % 3 = 1 then (s (n / 3))⁻¹ else ⟪w (n / 3 / 64 - 64), w (n / 3 % 64)⟫
def var (n : Nat) : Poly := node (const 0 0) n (const 1 0)
def minus (p q : Poly) : Poly := plus p (scaled 0 1 q)
def Vec.linear (base : Nat → Poly) : Vec → Poly :=
  Vec.rec (const 0 0) (fun i => base (i.mod 64)) (fun _ _ => plus) (fun _ _ => minus) (fun i _ => times (Algebra.var (Nat.mul 3 i)))
def product (i j : Nat) : Poly := var ((Nat.mul 3 ((Nat.mul 64 (i.add 64)).add j)).add 2)
def Num.poly : Num → Poly := Num.rec (fun n => const n 0) (fun i => Algebra.var (Nat.mul 3 i)) (fun _ _ => plus) (fun _ _ => minus) (fun _ _ => times)
  (fun _ => scaled 0 1) (fun _ n a => Nat.rec (const 1 0) (fun _ => times a) n) (fun _ i => times (Algebra.var (Nat.mul 3 i).succ))
  (fun u v => u.linear fun i => v.linear fun j => pick (i.ble j) (product i j) (product j i))

theorem var_is (n) : (var n).at x = x n := by simp only [var, Poly.at, Semiring.natCast_zero, Semiring.natCast_one]; grind
theorem minus_is (p q) : (minus p q).at x = p.at x - q.at x := by
  simp only [minus, plus_is, scaled_is, Semiring.natCast_zero, Semiring.natCast_one]; grind
theorem name_is (i) : variables s w (Nat.mul 3 i) = s i := by simp [variables]
theorem inverse_is (i) : variables s w (Nat.mul 3 i).succ = (s i)⁻¹ := by
  show variables s w (3 * i + 1) = _; rw [variables, if_neg (by omega), if_pos (by omega), show (3 * i + 1) / 3 = i by omega]
theorem product_is (i : Nat) {j : Nat} (h : j < 64) : (product i j).at (variables s w) = ⟪w i, w j⟫ := by
  rw [product, var_is]; show variables s w (3 * (64 * (i + 64) + j) + 2) = _
  rw [variables, if_neg (by omega), if_neg (by omega)]; congr 2 <;> omega
theorem linear_is {base : Nat → Poly} {c : E} (h : ∀ i, i < 64 → (base i).at (variables s w) = ⟪w i, c⟫) (u : Vec) :
    (u.linear base).at (variables s w) = ⟪u.value s w, c⟫ := by
  induction u with
  | zero => exact (nothing _).trans (inner_zero c).symm
  | var i => exact h _ (Nat.mod_lt i (by decide))
  | add a b ha hb => exact (plus_is ..).trans ((congr (congrArg _ ha) hb).trans (inner_add ..).symm)
  | sub a b ha hb => exact (minus_is ..).trans ((congr (congrArg _ ha) hb).trans (inner_sub ..).symm)
  | mul i a ha => exact (times_is ..).trans ((congr (congrArg _ ((var_is ..).trans (name_is s w i))) ha).trans (smul_left ..).symm)
theorem poly_is (a : Num) : a.poly.at (variables s w) = a.value s w := by
  induction a with
  | of n => show (n : R) - (0 : Nat) = OfNat.ofNat n; rw [Semiring.natCast_zero, ← Semiring.ofNat_eq_natCast]; grind
  | var i => exact (var_is ..).trans (name_is s w i)
  | add a b ha hb => exact (plus_is ..).trans (congr (congrArg _ ha) hb)
  | sub a b ha hb => exact (minus_is ..).trans (congr (congrArg _ ha) hb)
  | mul a b ha hb => exact (times_is ..).trans (congr (congrArg _ ha) hb)
  | neg a ha => show (scaled 0 1 a.poly).at _ = -a.value s w; rw [scaled_is, ha, Semiring.natCast_zero, Semiring.natCast_one]; grind
  | pow a n ha =>
    show _ = a.value s w ^ n
    induction n with
    | zero => show ((1 : Nat) : R) - (0 : Nat) = _; rw [Semiring.pow_zero, Semiring.natCast_zero, Semiring.natCast_one]; grind
    | succ n ih => rw [Semiring.pow_succ, CommSemiring.mul_comm]; exact (times_is ..).trans (congr (congrArg _ ha) ih)
  | div a i ha =>
    show (times (Algebra.var (Nat.mul 3 i).succ) a.poly).at (variables s w) = a.value s w / s i; rw [times_is, var_is, inverse_is, ha, Field.div_eq_mul_inv, CommSemiring.mul_comm]
  | inner u v =>
    show (u.linear fun i => v.linear fun j => pick (i.ble j) (product i j) (product j i)).at (variables s w) = ⟪u.value s w, v.value s w⟫
    refine linear_is s w (fun i hi => (linear_is s w (fun j hj => ?_) v).trans (inner_comm ..)) u
    exact pick_at _ (fun _ => (product_is s w i hj).trans (inner_comm ..)) (fun _ => product_is s w j hi)

/-- Whether all coefficients of the variables after v pass a test. -/
def each (v : Nat) (test : Poly → Bool) : Poly → Bool :=
  Poly.rec Nat.beq (fun l u h low high => pick (v.blt u) (pick low high false) (test (node l u h)))
/-- Whether a polynomial is 0 by the rules, which are sorted by decreasing variable. -/
def vanishes : List Rule → Poly → Bool := List.rec (Poly.rec Nat.beq (fun _ _ _ _ _ => false)) (fun rule _ rest => rule.rec
  (fun i a => each (Nat.mul 3 i) fun p => rest (put (Nat.mul 3 i) a.poly p))
  (fun i a => each (Nat.mul 3 i) fun p => pick (rest (half (Nat.mul 3 i) a.poly p false)) (rest (half (Nat.mul 3 i) a.poly p true)) false)
  (fun i => each (Nat.mul 3 i).succ fun p => rest (cleared (Nat.mul 3 i).succ (var (Nat.mul 3 i)) p (const 0 0))))
theorem both {a b : Bool} (h : pick a b false = true) : a = true ∧ b = true := by cases a; cases h; exact ⟨rfl, h⟩
theorem const_is {a b : Nat} (h : a.beq b = true) : (const a b).at x = 0 := by simp only [Poly.at, Nat.eq_of_beq_eq_true h]; grind
theorem each_is {v test} (h : ∀ p, test p = true → p.at x = 0) (p) : each v test p = true → p.at x = 0 := by
  induction p with
  | const => exact const_is x
  | node l u k low high =>
    refine pick_is (· = true → _) (fun _ e => ?_) (fun _ => h _)
    rw [Poly.at, low (both e).1, high (both e).2, Semiring.mul_zero, Semiring.add_zero]
theorem vanishes_is (rules) (h : AllHold s w rules) (p) : vanishes rules p = true → p.at (variables s w) = 0 := by
  induction rules generalizing p with
  | nil => cases p; exact const_is _; exact nofun
  | cons rule rest ih =>
    replace ih := ih h.2
    cases rule with
    | is i a =>
      have known := (name_is s w i).trans (Eq.trans h.1 (poly_is s w a).symm)
      exact each_is _ (test := fun p => vanishes rest (put _ a.poly p)) (fun p e => (put_is _ known p).symm.trans (ih _ e)) p
    | root i a =>
      refine each_is (variables s w) (v := Nat.mul 3 i)
        (test := fun p => pick (vanishes rest (half (Nat.mul 3 i) a.poly p false)) (vanishes rest (half (Nat.mul 3 i) a.poly p true)) false) (fun p e => ?_) p
      rw [half_is _ (v := Nat.mul 3 i) (b := a.poly) (by rw [name_is, poly_is]; exact h.1) p, ih _ (both e).1, ih _ (both e).2, Semiring.mul_zero, Semiring.add_zero]
    | divides i =>
      refine each_is (variables s w) (v := (Nat.mul 3 i).succ)
        (test := fun p => vanishes rest (cleared (Nat.mul 3 i).succ (var (Nat.mul 3 i)) p (const 0 0))) (fun p e => ?_) p
      have := cleared_is (variables s w) (v := (Nat.mul 3 i).succ) (b := var (Nat.mul 3 i))
        (by rw [var_is, name_is, inverse_is]; exact Field.mul_inv_cancel h.1) p (const 0 0) (ih _ e)
      rwa [nothing, Semiring.add_comm, Semiring.add_zero] at this
theorem sound (rules : List Rule) (a b : Num) (h : AllHold s w rules) (e : vanishes rules (minus a.poly b.poly) = true) : a.value s w = b.value s w := by
  have := vanishes_is s w rules h _ e
  rw [minus_is, poly_is, poly_is] at this; exact (Equal.of_sub this.symm).symm
def among (α : Type) (all : Lean.RArray α) (i : Nat) : α := all.get (i.mod 2048)
/-- The real line as a space, for goals without vectors. -/
@[reducible] def numberLine (R : Type) [Reals R] : Space R R where
  smul a b := a * b
  inner a b := a * b
  inner_comm := CommSemiring.mul_comm
  inner_add := Semiring.right_distrib
  inner_sub _ _ _ := by grind
  inner_smul := Semiring.mul_assoc
  inner_zero := Semiring.zero_mul
  inner_self := square_nonneg
  definite a b h := by have := Field.of_mul_eq_zero h; grind
end
end Algebra

end Boundlab
