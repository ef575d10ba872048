/-! The real numbers, inner product spaces, and signs. -/
namespace Boundlab
open Lean.Grind Std

/-- The real numbers: a complete ordered field. -/
class Reals (R : Type) extends Field R, LE R, LT R, IsLinearOrder R, LawfulOrderLT R, OrderedRing R where
  /-- A nonempty set with an upper bound has a least upper bound. -/
  complete : ∀ S : R → Prop, (∃ a, S a) → (∃ b, ∀ a, S a → a ≤ b) → ∃ b, (∀ a, S a → a ≤ b) ∧ ∀ c, (∀ a, S a → a ≤ c) → b ≤ c

attribute [instance] Semiring.natCast Ring.intCast
-- Lean is slow to infer that a numeral in an exponent is a natural number.
macro_rules | `($a ^ $n:num) => `(rightact% HPow.hPow $a ($n : Nat))

variable {R : Type} [Reals R]

/-- A real inner product space of any dimension. -/
class Space (R : outParam Type) [Reals R] (E : Type) extends Add E, Sub E, Zero E where
  smul : R → E → E
  inner : E → E → R
  inner_comm : ∀ a b, inner a b = inner b a
  inner_add : ∀ a b c, inner (a + b) c = inner a c + inner b c
  inner_sub : ∀ a b c, inner (a - b) c = inner a c - inner b c
  inner_smul : ∀ s a b, inner (smul s a) b = s * inner a b
  inner_zero : ∀ a, inner 0 a = 0
  inner_self : ∀ a, 0 ≤ inner a a
  definite : ∀ a b, inner (a - b) (a - b) = 0 → a = b

instance [Space R E] : HMul R E E := ⟨Space.smul⟩
notation "⟪" a ", " b "⟫" => Space.inner a b
instance [Space R E] : HDiv E R E := ⟨fun a s => (1 / s) * a⟩
/-- The squared norm. -/
abbrev sq [Space R E] (a : E) : R := ⟪a, a⟫

variable {E : Type} [Space R E]
open Space

theorem smul_left (s : R) (a b : E) : ⟪s * a, b⟫ = s * ⟪a, b⟫ := inner_smul s a b
theorem add_right (a b c : E) : ⟪c, a + b⟫ = ⟪c, a⟫ + ⟪c, b⟫ := by rw [inner_comm, inner_add, inner_comm a, inner_comm b]
theorem sub_right (a b c : E) : ⟪c, a - b⟫ = ⟪c, a⟫ - ⟪c, b⟫ := by rw [inner_comm, inner_sub, inner_comm a, inner_comm b]
theorem smul_right (s : R) (a b : E) : ⟪b, s * a⟫ = s * ⟪b, a⟫ := by rw [inner_comm, smul_left, inner_comm a]
theorem zero_right (a : E) : ⟪a, 0⟫ = 0 := by rw [inner_comm, inner_zero]

/-- Expands inner products of sums, in the goal and all hypotheses. -/
macro "expand" : tactic => `(tactic| simp only [sq, inner_add, inner_sub, smul_left, inner_zero, add_right, sub_right, smul_right, zero_right] at *)
/-- Expands inner products of sums in the goal, and orders the factors. -/
macro "expanded" : tactic => `(tactic| simp only [sq, inner_add, inner_sub, smul_left, inner_zero, add_right, sub_right, smul_right, zero_right, inner_comm])

theorem mul_nonneg {a b : R} (ha : 0 ≤ a) (hb : 0 ≤ b) : 0 ≤ a * b := OrderedRing.mul_nonneg ha hb
theorem mul_pos {a b : R} (ha : 0 < a) (hb : 0 < b) : 0 < a * b := OrderedRing.mul_pos ha hb
theorem add_nonneg {a b : R} (ha : 0 ≤ a) (hb : 0 ≤ b) : 0 ≤ a + b := by grind
theorem sub_nonneg {a b : R} (h : a ≤ b) : 0 ≤ b - a := by grind
theorem sub_pos {a b : R} (h : a < b) : 0 < b - a := by grind
theorem le_of_sub {a b : R} (h : 0 ≤ b - a) : a ≤ b := by grind
theorem lt_of_sub {a b : R} (h : 0 < b - a) : a < b := by grind
theorem of_eq {a b : R} (h : 0 ≤ b) (e : a = b) : 0 ≤ a := by rw [e]; exact h
theorem of_eq_pos {a b : R} (h : 0 < b) (e : a = b) : 0 < a := by rw [e]; exact h
theorem pos_add {a b : R} (ha : 0 < a) (hb : 0 ≤ b) : 0 < a + b := by grind
theorem inv_pos {a : R} (ha : 0 < a) : 0 < a⁻¹ := Field.IsOrdered.inv_pos_iff.mpr ha
theorem div_nonneg {a b : R} (ha : 0 ≤ a) (hb : 0 ≤ b) : 0 ≤ a / b := by
  rw [Field.div_eq_mul_inv]; exact mul_nonneg ha (Field.IsOrdered.inv_nonneg_iff.mpr hb)
theorem div_pos {a b : R} (ha : 0 < a) (hb : 0 < b) : 0 < a / b := by
  rw [Field.div_eq_mul_inv]; exact mul_pos ha (inv_pos hb)
theorem pow_nonneg {a : R} (ha : 0 ≤ a) (n : Nat) : 0 ≤ a ^ n := by
  induction n with
  | zero => rw [Semiring.pow_zero]; exact le_of_lt OrderedRing.zero_lt_one
  | succ n ih => rw [Semiring.pow_succ]; exact mul_nonneg ih ha
theorem pow_pos {a : R} (ha : 0 < a) (n : Nat) : 0 < a ^ n := by
  induction n with
  | zero => rw [Semiring.pow_zero]; exact OrderedRing.zero_lt_one
  | succ n ih => rw [Semiring.pow_succ]; exact mul_pos ih ha
theorem cast_nonneg (n : Nat) : (0 : R) ≤ n := by
  induction n with
  | zero => rw [Semiring.natCast_zero]; exact le_refl _
  | succ n ih => rw [Semiring.natCast_succ]; have := OrderedRing.zero_lt_one (R := R); grind
theorem cast_pos {n : Nat} (h : 0 < n) : (0 : R) < (n : R) := by
  obtain ⟨m, rfl⟩ : ∃ m, n = m + 1 := ⟨n - 1, by omega⟩
  have := cast_nonneg (R := R) m; have := OrderedRing.zero_lt_one (R := R); rw [Semiring.natCast_succ]; grind
theorem square_nonneg (a : R) : 0 ≤ a * a := by
  rcases le_total (a := 0) (b := a) with h | h
  · exact mul_nonneg h h
  · have := mul_nonneg (a := -a) (b := -a) (by grind) (by grind); grind
theorem abs_le {a b : R} (hb : 0 ≤ b) (h : a * a ≤ b * b) : a ≤ b ∧ -b ≤ a := by
  constructor
  · apply Classical.byContradiction; intro n
    have := mul_pos (a := a - b) (b := a + b) (by grind) (by grind); grind
  · apply Classical.byContradiction; intro n
    have := mul_pos (a := -a - b) (b := b - a) (by grind) (by grind); grind
theorem num_nonneg (n : Nat) : 0 ≤ (OfNat.ofNat n : R) := OrderedRing.ofNat_nonneg n
theorem num_pos (n : Nat) : 0 < (OfNat.ofNat (n + 1) : R) := by
  have := OrderedRing.zero_lt_one (R := R); have := num_nonneg (R := R) n; rw [Semiring.ofNat_succ]; grind
theorem smaller {a b : R} (ha : 0 < a) (hb : 0 < b) : ∃ c, 0 < c ∧ c ≤ a ∧ c ≤ b := by
  rcases le_total (a := a) (b := b) with h | h
  · exact ⟨a, ha, le_refl a, h⟩
  · exact ⟨b, hb, h, le_refl b⟩
theorem mul_le_of_le_div {a b c : R} (hc : 0 < c) (h : a ≤ b / c) : a * c ≤ b := by
  have := mul_nonneg (a := b / c - a) (b := c) (by grind) (by grind)
  have : (b / c - a) * c = b - a * c := by grind
  grind
theorem power_mul (a : R) (m n : Nat) : a ^ (m * n) = (a ^ m) ^ n := by
  induction n with
  | zero => rw [Nat.mul_zero, Semiring.pow_zero, Semiring.pow_zero]
  | succ n ih => rw [Nat.mul_succ, Semiring.pow_add, ih, Semiring.pow_succ]
theorem exists_sqrt {a : R} (ha : 0 ≤ a) : ∃ b, 0 ≤ b ∧ b * b = a := by
  have one : (0 : R) < 1 := OrderedRing.zero_lt_one
  obtain ⟨T, upper, least⟩ := Reals.complete (fun t : R => 0 ≤ t ∧ t * t ≤ a) ⟨0, by grind⟩ ⟨a + 1, fun t ht => by
    apply Classical.byContradiction; intro n
    have := mul_pos (a := t - (a + 1)) (b := t) (by grind) (by grind)
    have := mul_nonneg ha ht.1
    grind⟩
  have T0 : 0 ≤ T := upper 0 (by grind)
  have w : 0 < 2 * T + 1 := by grind
  refine ⟨T, T0, ?_⟩
  apply Classical.byContradiction; intro ne
  rcases le_total (a := T * T) (b := a) with h | h
  · obtain ⟨d, d0, d1, d2⟩ := smaller one (div_pos (a := a - T * T) (by grind) w)
    have d2 := mul_le_of_le_div w d2
    have := mul_nonneg (a := d) (b := 1 - d) (by grind) (by grind)
    have := upper (T + d) ⟨by grind, by grind⟩
    grind
  · obtain ⟨d, e⟩ : ∃ d, d = (T * T - a) / (2 * T + 1) := ⟨_, rfl⟩
    have d0 : 0 < d := by rw [e]; exact div_pos (by grind) w
    have e : d * (2 * T + 1) = T * T - a := by rw [e]; grind
    have dT : d ≤ T := by
      apply Classical.byContradiction; intro n
      have := mul_pos (a := d - T) (by grind) w
      have := mul_nonneg T0 T0
      clear upper least; grind
    have := least (T - d) (fun t ht => by
      apply Classical.byContradiction; intro n
      have := mul_pos (a := t - (T - d)) (b := t + T - d) (by clear upper least; grind) (by clear upper least; grind)
      have := mul_nonneg (le_of_lt d0) (le_of_lt d0)
      clear upper least; grind)
    grind

open Classical in
/-- The square root. It is 0 for a negative number. -/
noncomputable def sqrt (a : R) : R := if h : 0 ≤ a then Classical.choose (exists_sqrt h) else 0
theorem sqrt_nonneg (a : R) : 0 ≤ sqrt a := by
  unfold sqrt; split
  · next h => exact (Classical.choose_spec (exists_sqrt h)).1
  · exact le_refl _
theorem sqrt_mul_self {a : R} (h : 0 ≤ a) : sqrt a * sqrt a = a := by
  unfold sqrt; rw [dif_pos h]; exact (Classical.choose_spec (exists_sqrt h)).2
theorem sqrt_eq {a r : R} (h : 0 ≤ r) (e : a = r * r) : sqrt a = r := by
  have n := sqrt_nonneg a
  have s := sqrt_mul_self (a := a) (by rw [e]; exact mul_nonneg h h)
  have l := (abs_le (a := r) n (by grind)).1
  have m := (abs_le (a := sqrt a) h (by grind)).1
  grind
noncomputable def norm (a : E) : R := sqrt (sq a)
notation "‖" a "‖" => norm a
theorem norm_nonneg (a : E) : 0 ≤ ‖a‖ := sqrt_nonneg _
theorem norm_sq (a : E) : ‖a‖ * ‖a‖ = sq a := sqrt_mul_self (inner_self a)
theorem le_of_squares {a b : R} (hb : 0 ≤ b) (h : a * a ≤ b * b) : a ≤ b := (abs_le hb h).1
open Classical in
noncomputable instance : Max R := ⟨fun a b => if a ≤ b then b else a⟩
open Classical in
noncomputable instance : Min R := ⟨fun a b => if a ≤ b then a else b⟩
noncomputable def abs (a : R) : R := max a (-a)
theorem max_cases (a b : R) : (max a b = a ∧ b ≤ a) ∨ (max a b = b ∧ a ≤ b) := by
  rcases Classical.em (a ≤ b) with h | h
  · exact .inr ⟨if_pos h, h⟩
  · exact .inl ⟨if_neg h, by grind⟩
theorem min_cases (a b : R) : (min a b = a ∧ a ≤ b) ∨ (min a b = b ∧ b ≤ a) := by
  rcases Classical.em (a ≤ b) with h | h
  · exact .inl ⟨if_pos h, h⟩
  · exact .inr ⟨if_neg h, by grind⟩
theorem le_max_left (a b : R) : a ≤ max a b := by have := max_cases a b; grind
theorem le_max_right (a b : R) : b ≤ max a b := by have := max_cases a b; grind
theorem abs_nonneg (a : R) : 0 ≤ abs a := by
  have := le_max_left a (-a); have := le_max_right a (-a); unfold abs; grind

/-- a 0 + ... + a (n - 1) -/
def total (a : Nat → R) : Nat → R
  | 0 => 0
  | n + 1 => total a n + a n
/-- The sum of the first n vectors. -/
def vectorTotal (x : Nat → E) : Nat → E
  | 0 => 0
  | n + 1 => vectorTotal x n + x n
/-- The minimum of a 0, ..., a (n - 1). It is a 0 if n is 0. -/
noncomputable def least (a : Nat → R) : Nat → R
  | 0 => a 0
  | n + 1 => min (least a n) (a n)

inductive Sign | zero | weak | strict
/-- States that a number is zero, nonnegative or positive. One lemma can then cover several of these. -/
def Has : Sign → R → Prop
  | .zero, a => 0 = a
  | .weak, a => 0 ≤ a
  | .strict, a => 0 < a
/-- An equation with which the tactic `algebra` replaces the left side by the right side. -/
def Rewrites {α : Type} (a b : α) : Prop := a = b
infix:50 " ≡ " => Rewrites
/-- (1 - u)^d a + u^d b, which is positive on the closed interval from 0 to 1 if a and b are. -/
def blend (u : R) (d : Nat) (a b : R) : R := (1 - u) ^ d * a + u ^ d * b

end Boundlab
