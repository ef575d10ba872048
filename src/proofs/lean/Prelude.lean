import Lean.Data.RArray
import Lean.Elab.Tactic.ElabTerm
import Lean.Meta.Tactic.AuxLemma
import Lean.Meta.Tactic.Replace
set_option linter.unusedSimpArgs false
set_option linter.unusedVariables false
set_option linter.unusedSectionVars false
open Lean.Grind Std

namespace Boundlab

/-- The real numbers: a complete ordered field. -/
class Reals (R : Type) extends Field R, LE R, LT R, IsLinearOrder R, LawfulOrderLT R, OrderedRing R where
  /-- What has a member and an upper bound has a least one. -/
  complete : ∀ S : R → Prop, (∃ a, S a) → (∃ b, ∀ a, S a → a ≤ b) → ∃ b, (∀ a, S a → a ≤ b) ∧ ∀ c, (∀ a, S a → a ≤ c) → b ≤ c

attribute [instance] Semiring.natCast Ring.intCast
-- Exponents are whole numbers: Lean takes long to find that out by itself.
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
/-- |a|² -/
abbrev sq [Space R E] (a : E) : R := ⟪a, a⟫

variable {E : Type} [Space R E]
open Space

theorem smul_left (s : R) (a b : E) : ⟪s * a, b⟫ = s * ⟪a, b⟫ := inner_smul s a b
theorem add_right (a b c : E) : ⟪c, a + b⟫ = ⟪c, a⟫ + ⟪c, b⟫ := by rw [inner_comm, inner_add, inner_comm a, inner_comm b]
theorem sub_right (a b c : E) : ⟪c, a - b⟫ = ⟪c, a⟫ - ⟪c, b⟫ := by rw [inner_comm, inner_sub, inner_comm a, inner_comm b]
theorem smul_right (s : R) (a b : E) : ⟪b, s * a⟫ = s * ⟪b, a⟫ := by rw [inner_comm, smul_left, inner_comm a]
theorem zero_right (a : E) : ⟪a, 0⟫ = 0 := by rw [inner_comm, inner_zero]

/-- Writes inner products of sums out. -/
macro "expand" : tactic => `(tactic| simp only [sq, inner_add, inner_sub, smul_left, inner_zero, add_right, sub_right, smul_right, zero_right] at *)
/-- The same in the goal alone, each product in one order. -/
macro "expanded" : tactic => `(tactic| simp only [sq, inner_add, inner_sub, smul_left, inner_zero, add_right, sub_right, smul_right, zero_right, inner_comm])

/-- The laws of a vector space follow. -/
theorem add_comm' (a b : E) : a + b = b + a := by apply definite; expand; grind
theorem add_assoc' (a b c : E) : a + b + c = a + (b + c) := by apply definite; expand; grind
theorem smul_add' (s : R) (a b : E) : s * (a + b) = s * a + s * b := by apply definite; expand; grind
theorem smul_smul' (s t : R) (a : E) : s * (t * a) = (s * t) * a := by apply definite; expand; grind
theorem add_smul' (s t : R) (a : E) : (s + t) * a = s * a + t * a := by apply definite; expand; grind
theorem one_smul' (a : E) : (1 : R) * a = a := by apply definite; expand; grind

theorem mul_nonneg {a b : R} (ha : 0 ≤ a) (hb : 0 ≤ b) : 0 ≤ a * b := OrderedRing.mul_nonneg ha hb
theorem mul_pos {a b : R} (ha : 0 < a) (hb : 0 < b) : 0 < a * b := OrderedRing.mul_pos ha hb
theorem add_nonneg {a b : R} (ha : 0 ≤ a) (hb : 0 ≤ b) : 0 ≤ a + b := by grind
theorem sub_nonneg {a b : R} (h : a ≤ b) : 0 ≤ b - a := by grind
theorem of_eq {a b : R} (h : 0 ≤ b) (e : a = b) : 0 ≤ a := by rw [e]; exact h
theorem inv_pos {a : R} (ha : 0 < a) : 0 < a⁻¹ := Field.IsOrdered.inv_pos_iff.mpr ha
theorem div_nonneg {a b : R} (ha : 0 ≤ a) (hb : 0 ≤ b) : 0 ≤ a / b := by
  rw [Field.div_eq_mul_inv]; exact mul_nonneg ha (Field.IsOrdered.inv_nonneg_iff.mpr hb)
theorem div_pos {a b : R} (ha : 0 < a) (hb : 0 < b) : 0 < a / b := by
  rw [Field.div_eq_mul_inv]; exact mul_pos ha (inv_pos hb)
theorem pow_nonneg {a : R} (ha : 0 ≤ a) (n : Nat) : 0 ≤ a ^ n := by
  induction n with
  | zero => rw [Semiring.pow_zero]; exact le_of_lt OrderedRing.zero_lt_one
  | succ n ih => rw [Semiring.pow_succ]; exact mul_nonneg ih ha
theorem cast_nonneg (n : Nat) : (0 : R) ≤ n := by
  induction n with
  | zero => rw [Semiring.natCast_zero]; exact le_refl _
  | succ n ih => rw [Semiring.natCast_succ]; have := OrderedRing.zero_lt_one (R := R); grind
theorem square_nonneg (a : R) : 0 ≤ a * a := by
  rcases le_total (a := 0) (b := a) with h | h
  · exact mul_nonneg h h
  · have := mul_nonneg (a := -a) (b := -a) (by grind) (by grind); grind
/-- |a| ≤ b without absolute values -/
theorem abs_le {a b : R} (hb : 0 ≤ b) (h : a * a ≤ b * b) : a ≤ b ∧ -b ≤ a := by
  constructor
  · apply Classical.byContradiction; intro n
    have := mul_pos (a := a - b) (b := a + b) (by grind) (by grind); grind
  · apply Classical.byContradiction; intro n
    have := mul_pos (a := -a - b) (b := b - a) (by grind) (by grind); grind

theorem num_nonneg (n : Nat) : 0 ≤ (OfNat.ofNat n : R) := OrderedRing.ofNat_nonneg n
theorem pow_pos {a : R} (ha : 0 < a) (n : Nat) : 0 < a ^ n := by
  induction n with
  | zero => rw [Semiring.pow_zero]; exact OrderedRing.zero_lt_one
  | succ n ih => rw [Semiring.pow_succ]; exact mul_pos ih ha
theorem pos_add {a b : R} (ha : 0 < a) (hb : 0 ≤ b) : 0 < a + b := by grind
theorem of_eq_pos {a b : R} (h : 0 < b) (e : a = b) : 0 < a := by rw [e]; exact h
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
/-- The number b ≥ 0 with b² = a. -/
noncomputable def sqrt (a : R) : R := if h : 0 ≤ a then Classical.choose (exists_sqrt h) else 0
theorem sqrt_nonneg (a : R) : 0 ≤ sqrt a := by
  unfold sqrt; split
  · next h => exact (Classical.choose_spec (exists_sqrt h)).1
  · exact le_refl _
theorem sqrt_mul_self {a : R} (h : 0 ≤ a) : sqrt a * sqrt a = a := by
  unfold sqrt; rw [dif_pos h]; exact (Classical.choose_spec (exists_sqrt h)).2
/-- |a| -/
noncomputable def norm (a : E) : R := sqrt (sq a)
notation "‖" a "‖" => norm a
theorem norm_nonneg (a : E) : 0 ≤ ‖a‖ := sqrt_nonneg _
theorem norm_sq (a : E) : ‖a‖ * ‖a‖ = sq a := sqrt_mul_self (inner_self a)
theorem le_of_squares {a b : R} (hb : 0 ≤ b) (h : a * a ≤ b * b) : a ≤ b := (abs_le hb h).1
open Classical in
noncomputable instance : Max R := ⟨fun a b => if a ≤ b then b else a⟩
/-- |a| of a number -/
noncomputable def abs (a : R) : R := max a (-a)
theorem max_cases (a b : R) : (max a b = a ∧ b ≤ a) ∨ (max a b = b ∧ a ≤ b) := by
  rcases Classical.em (a ≤ b) with h | h
  · exact .inr ⟨if_pos h, h⟩
  · exact .inl ⟨if_neg h, by grind⟩
theorem le_max_left (a b : R) : a ≤ max a b := by have := max_cases a b; grind
theorem le_max_right (a b : R) : b ≤ max a b := by have := max_cases a b; grind
theorem abs_nonneg (a : R) : 0 ≤ abs a := by
  have := le_max_left a (-a); have := le_max_right a (-a); unfold abs; grind
theorem abs_mul_self (a : R) : abs a * abs a = a * a := by
  have := max_cases a (-a); unfold abs; grind
theorem pow_le_pow {a b : R} (ha : 0 ≤ a) (h : a ≤ b) (n : Nat) : a ^ n ≤ b ^ n := by
  induction n with
  | zero => rw [Semiring.pow_zero, Semiring.pow_zero]; exact le_refl _
  | succ n ih =>
    have := mul_nonneg ha (sub_nonneg ih)
    have := mul_nonneg (sub_nonneg h) (pow_nonneg (a := b) (by grind) n)
    rw [Semiring.pow_succ, Semiring.pow_succ]; grind

/-- If φ grows nowhere, to first order, then φ(1) ≤ φ(0). -/
theorem mean_value (φ : R → R)
    (h : ∀ t, 0 ≤ t → t ≤ 1 → ∀ ε, 0 < ε → ∃ δ, 0 < δ ∧ ∀ s, 0 ≤ s → s ≤ 1 → t - δ ≤ s → s ≤ t + δ →
      (t ≤ s → φ s ≤ φ t + ε * (s - t)) ∧ (s ≤ t → φ t ≤ φ s + ε * (t - s))) : φ 1 ≤ φ 0 := by
  have one : (0 : R) < 1 := OrderedRing.zero_lt_one
  apply Classical.byContradiction; intro n
  have pos : 0 < (φ 1 - φ 0) / 2 := by grind
  generalize he : (φ 1 - φ 0) / 2 = ε at pos
  obtain ⟨T, upper, least⟩ := Reals.complete (fun t => 0 ≤ t ∧ t ≤ 1 ∧ φ t ≤ φ 0 + ε * t) ⟨0, by grind⟩ ⟨1, by grind⟩
  have T0 : 0 ≤ T := upper 0 (by grind)
  have T1 : T ≤ 1 := least 1 (by grind)
  obtain ⟨δ, hδ, near⟩ := h T T0 T1 ε pos
  have inS : φ T ≤ φ 0 + ε * T := by
    apply Classical.byContradiction; intro no
    have := least (T - δ) (fun a ha => by
      apply Classical.byContradiction; intro far
      have := upper a ha
      have := (near a ha.1 ha.2.1 (by grind) (by grind)).2 this
      grind)
    grind
  have : T < 1 := by
    apply Classical.byContradiction; intro no
    have : T = 1 := by grind
    subst this; grind
  have step : ∀ s, T < s → s ≤ 1 → s ≤ T + δ → False := fun s h1 h2 h3 => by
    have := (near s (by grind) h2 (by grind) h3).1 (by grind)
    have := upper s ⟨by grind, h2, by grind⟩
    grind
  rcases le_total (a := 1) (b := T + δ) with c | c
  · exact step 1 (by grind) (by grind) c
  · exact step (T + δ) (by grind) c (by grind)

/-- g(x) is the gradient of f at x: f(y) - f(x) - ⟨g(x), y - x⟩ = o(|y - x|). -/
def Gradient (f : E → R) (g : E → E) : Prop := ∀ x ε, 0 < ε → ∃ δ, 0 < δ ∧ ∀ y, sq (y - x) ≤ δ * δ →
  (f y - f x - ⟪g x, y - x⟫) * (f y - f x - ⟪g x, y - x⟫) ≤ ε * ε * sq (y - x)
/-- |g(x) - g(y)| ≤ L |x - y| -/
def Lipschitz (L : R) (g : E → E) : Prop := ∀ x y, sq (g x - g y) ≤ L * L * sq (x - y)
/-- f - m/2 |·|² is convex. -/
def StronglyConvex (m : R) (f : E → R) : Prop := ∀ x y t, 0 ≤ t → t ≤ 1 →
  f (x + t * (y - x)) ≤ (1 - t) * f x + t * f y - m / 2 * (t * (1 - t)) * sq (y - x)
/-- f lies below its chords. -/
abbrev Convex (f : E → R) : Prop := StronglyConvex 0 f

/-- f lies between two parabolas at each of its points: curvature from m to L. -/
structure Between (m L : R) (f : E → R) (g : E → E) : Prop where
  low : ∀ x y, f x + ⟪g x, y - x⟫ + m / 2 * sq (y - x) ≤ f y
  high : ∀ x y, f y ≤ f x + ⟪g x, y - x⟫ + L / 2 * sq (y - x)

/-- Cauchy and Schwarz -/
theorem cauchy_schwarz (u v : E) : ⟪u, v⟫ * ⟪u, v⟫ ≤ sq u * sq v := by
  have hv := inner_self v
  rcases Classical.em (sq v = 0) with z | ne
  · have : v = 0 := definite v 0 (by expand; grind)
    subst this; expand; grind
  · have a := inner_self (sq v * u - ⟪u, v⟫ * v)
    have p : 0 < sq v := by grind
    apply Classical.byContradiction; intro n
    have := mul_pos p (b := ⟪u, v⟫ * ⟪u, v⟫ - sq u * sq v) (by grind)
    expand
    simp only [inner_comm v u] at *
    grind

/-- ⟨u, v⟩ ≤ s |v|² for |u| ≤ s |v| -/
theorem inner_le {s : R} (hs : 0 ≤ s) (u v : E) (h : sq u ≤ s * s * sq v) : ⟪u, v⟫ ≤ s * sq v ∧ -(s * sq v) ≤ ⟪u, v⟫ := by
  have a := cauchy_schwarz u v
  have b := mul_nonneg (inner_self v) (b := s * s * sq v - sq u) (by grind)
  exact abs_le (mul_nonneg hs (inner_self v)) (by grind)

/-- The numbers of the next proof: q is a small way along a line, X the error of first order, T how far the gradient has turned. -/
theorem small_step {L d ε e δ r t q X T : R} (hL : 0 ≤ L) (hd : 0 ≤ d) (he : 0 < e) (e1 : ε = 2 * e * (1 + d))
    (r1 : r * (1 + d) ≤ δ) (r2 : r * (1 + L * d) ≤ ε) (q1 : q ≤ r) (q2 : -r ≤ q) (T1 : T ≤ L * t * d)
    (hX : q * q * d ≤ δ * δ → X * X ≤ e * e * (q * q * d)) :
    (0 ≤ q → X + q * T - L / 2 * ((t + q) * (t + q) - t * t) * d ≤ ε * q) ∧
    (q ≤ 0 → -(X + q * T - L / 2 * ((t + q) * (t + q) - t * t) * d) ≤ ε * -q) := by
  have one : (0 : R) < 1 := OrderedRing.zero_lt_one
  have D : 0 < 1 + d := by grind
  have Ld := mul_nonneg hL hd
  have c1 := mul_nonneg (a := r - q) (b := 1 + d) (by grind) (by grind)
  have c2 := mul_nonneg (a := r + q) (b := 1 + d) (by grind) (by grind)
  have c3 := mul_nonneg (a := δ - q * (1 + d)) (b := δ + q * (1 + d)) (by grind) (by grind)
  have c4 := mul_nonneg (square_nonneg q) (b := 1 + d + d * d) (by have := mul_nonneg hd hd; grind)
  have hX := hX (by grind)
  have c5 := mul_nonneg (square_nonneg e) c4
  have eD := mul_pos he D
  subst e1
  clear c1 c2 c3 c4 r1
  constructor
  · intro q0
    have X1 := abs_le (a := X) (b := e * (1 + d) * q) (mul_nonneg (by grind) q0) (by grind)
    have := mul_nonneg q0 (b := L * t * d - T) (by grind)
    have := mul_nonneg (mul_nonneg q0 q0) Ld
    have := mul_nonneg q0 (b := e * (1 + d)) (by grind)
    clear c5 hX
    grind
  · intro q0
    have q0 : 0 ≤ -q := by grind
    have X1 := abs_le (a := X) (b := e * (1 + d) * -q) (mul_nonneg (by grind) q0) (by grind)
    have := mul_nonneg q0 (b := L * t * d - T) (by grind)
    have := mul_nonneg q0 (b := 2 * e * (1 + d) - (-q) * (1 + L * d)) (by
      have := mul_nonneg (a := r + q) (b := 1 + L * d) (by grind) (by grind); grind)
    have := mul_nonneg q0 q0
    clear c5 hX
    grind

theorem square_sign {s z : R} (h : s * s = 1) : s * z * (s * z) = z * z := by grind
theorem twice_half {c e D : R} (hD : 0 < D) (he : e = c / (2 * D)) : c = 2 * e * D := by grind

/-- The quadratic bounds along a segment on which the gradient is L-Lipschitz; σ says which. -/
theorem Gradient.parabola {L σ : R} {f : E → R} {g : E → E} (hg : Gradient f g) (hL : 0 ≤ L) (hσ : σ = 1 ∨ σ = -1) (x v : E)
    (h : ∀ t : R, 0 ≤ t → t ≤ 1 → sq (g (x + t * v) - g x) ≤ L * L * sq (x + t * v - x)) : σ * (f (x + v) - f x - ⟪g x, v⟫) ≤ L / 2 * sq v := by
  have one : (0 : R) < 1 := OrderedRing.zero_lt_one
  have hd : 0 ≤ sq v := inner_self v
  have := mean_value (fun t => σ * (f (x + t * v) - t * ⟪g x, v⟫) - L / 2 * (t * t) * sq v) (fun t t0 t1 ε hε => by
    have D : 0 < 1 + sq v := by grind
    have Ld : 0 ≤ L * sq v := mul_nonneg hL hd
    have e0 : 0 < ε / (2 * (1 + sq v)) := div_pos hε (by grind)
    obtain ⟨δ, hδ, near⟩ := hg (x + t * v) _ e0
    obtain ⟨r, hr, r1, r2⟩ := smaller (div_pos hδ D) (div_pos hε (b := 1 + L * sq v) (by grind))
    have turn := inner_le (s := L * t) (mul_nonneg hL t0) (g (x + t * v) - g x) v (by
      have := h t t0 t1
      have e : sq (x + t * v - x) = t * t * sq v := by have := inner_comm v x; expand; grind
      rw [e] at this; grind)
    rw [inner_sub] at turn
    refine ⟨r, hr, fun s s0 s1 sl sr => ?_⟩
    have way : ∀ w : E, ⟪w, (x + s * v) - (x + t * v)⟫ = (s - t) * ⟪w, v⟫ := fun w => by expand; grind
    have far : sq ((x + s * v) - (x + t * v)) = (s - t) * (s - t) * sq v := by expand; grind
    have a := near (x + s * v)
    rw [way, far] at a
    have g1 : σ * (⟪g (x + t * v), v⟫ - ⟪g x, v⟫) ≤ L * t * sq v := by
      clear a far way near; rcases hσ with h | h <;> rw [h] <;> grind
    have g2 : σ * σ = 1 := by clear a far way near; rcases hσ with h | h <;> rw [h] <;> grind
    have := small_step (q := s - t) (X := σ * (f (x + s * v) - f (x + t * v) - (s - t) * ⟪g (x + t * v), v⟫))
      (T := σ * (⟪g (x + t * v), v⟫ - ⟪g x, v⟫)) hL hd e0 (by grind) (mul_le_of_le_div D r1) (mul_le_of_le_div (by grind) r2)
      (by grind) (by grind) g1 (fun c => by
        have := a c
        rw [square_sign g2]; exact this)
    have same : (σ * (f (x + s * v) - s * ⟪g x, v⟫) - L / 2 * (s * s) * sq v) - (σ * (f (x + t * v) - t * ⟪g x, v⟫) - L / 2 * (t * t) * sq v)
      = σ * (f (x + s * v) - f (x + t * v) - (s - t) * ⟪g (x + t * v), v⟫) + (s - t) * (σ * (⟪g (x + t * v), v⟫ - ⟪g x, v⟫))
        - L / 2 * ((t + (s - t)) * (t + (s - t)) - t * t) * sq v := by clear far way near a g1 g2 this; grind
    rw [← same] at this
    clear same far way near a g1 g2
    constructor
    · intro c; have := this.1 (by grind); grind
    · intro c; have := this.2 (by grind); grind)
  have e1 : x + (1 : R) * v = x + v := by apply definite; expanded; grind
  have e0 : x + (0 : R) * v = x := by apply definite; expand; grind
  simp only [e1, e0] at this
  grind
theorem between_of_lipschitz {L : R} (hL : 0 ≤ L) {f : E → R} {g : E → E} (hg : Gradient f g) (h : Lipschitz L g) : Between (-L) L f g := by
  have main (σ : R) (hσ : σ = 1 ∨ σ = -1) (x y : E) : σ * (f y - f x - ⟪g x, y - x⟫) ≤ L / 2 * sq (y - x) := by
    have := hg.parabola hL hσ x (y - x) (fun _ _ _ => h _ _)
    rwa [show x + (y - x) = y by apply definite; expanded; grind] at this
  constructor
  · intro x y; have := main (-1) (by grind) x y; grind
  · intro x y; have := main 1 (by grind) x y; grind

/-- The numbers of the next proof: a line that lies above f at y crosses it near x. -/
theorem line_above {m c d e δ t X : R} (hd : 0 ≤ d) (t0 : 0 < t) (he : 0 < e) (ce : c = 2 * e * (1 + d))
    (t2 : t * (1 + d) ≤ δ) (t3 : t * (m * d) ≤ c / 2) (hX : t * t * d ≤ δ * δ → X * X ≤ e * e * (t * t * d))
    (b : X ≤ m / 2 * (t * t) * d - t * c) : False := by
  have one : (0 : R) < 1 := OrderedRing.zero_lt_one
  have D : 0 < 1 + d := by grind
  have tD := mul_nonneg (a := δ - t * (1 + d)) (b := δ + t * (1 + d)) (by grind) (by have := mul_pos t0 D; grind)
  have c4 := mul_nonneg (square_nonneg t) (b := 1 + d + d * d) (by have := mul_nonneg hd hd; grind)
  have c5 := mul_nonneg (square_nonneg e) c4
  have hX := hX (by grind)
  have eD := mul_pos he D
  have X := abs_le (a := X) (b := e * (1 + d) * t) (mul_nonneg (by grind) (by grind)) (by grind)
  have q := mul_nonneg (a := t) (b := c / 2 - t * (m * d)) (by grind) (by grind)
  have p := mul_pos t0 eD
  subst ce
  clear hX c5 c4 tD t2 t3
  grind

/-- For an m-strongly convex function the lower parabola is m's. -/
theorem first_order {m : R} (hm : 0 ≤ m) {f : E → R} {g : E → E} (hg : Gradient f g) (h : StronglyConvex m f) (x y : E) :
    f x + ⟪g x, y - x⟫ + m / 2 * sq (y - x) ≤ f y := by
  have one : (0 : R) < 1 := OrderedRing.zero_lt_one
  apply Classical.byContradiction; intro n
  have hc := h x y
  generalize hv : y - x = v at *
  have hd : 0 ≤ sq v := inner_self v
  have D : 0 < 1 + sq v := by grind
  obtain ⟨c, hc0⟩ : ∃ c, c = f x + ⟪g x, v⟫ + m / 2 * sq v - f y := ⟨_, rfl⟩
  have c0 : 0 < c := by grind
  obtain ⟨δ, hδ, near⟩ := hg x (c / (2 * (1 + sq v))) (div_pos c0 (by grind))
  obtain ⟨t, t0, t1, t2⟩ := smaller one (div_pos hδ D)
  obtain ⟨t, t0, t1, t2, t3⟩ : ∃ t : R, 0 < t ∧ t ≤ 1 ∧ t * (1 + sq v) ≤ δ ∧ t * (m * sq v) ≤ c / 2 := by
    obtain ⟨s, s0, s1, s2⟩ := smaller t0 (div_pos c0 (b := 2 * (1 + m * sq v)) (by have := mul_nonneg hm hd; grind))
    have := mul_le_of_le_div D t2
    have := mul_le_of_le_div (by have := mul_nonneg hm hd; grind) s2
    have := mul_nonneg (a := t - s) (b := 1 + sq v) (by grind) (by grind)
    exact ⟨s, s0, by grind, by grind, by grind⟩
  have way : ∀ w : E, ⟪w, (x + t * v) - x⟫ = t * ⟪w, v⟫ := fun w => by expand; grind
  have far : sq ((x + t * v) - x) = t * t * sq v := by expand; grind
  have a := near (x + t * v)
  rw [way, far] at a
  have b := hc t (by grind) t1
  obtain ⟨e, he⟩ : ∃ e, e = c / (2 * (1 + sq v)) := ⟨_, rfl⟩
  rw [← he] at a
  have e0 : 0 < e := by rw [he]; exact div_pos c0 (by grind)
  have ce := twice_half D he
  exact line_above (m := m) hd t0 e0 (twice_half D he) t2 t3 a (by rw [hc0]; clear a near hc h hg ce he way far; grind)

/-- The class of m-strongly convex functions with an L-Lipschitz gradient, as textbooks define it, has both parabolas. -/
theorem between_of_convex {m L : R} (hm : 0 ≤ m) (hL : 0 ≤ L) {f : E → R} {g : E → E} (hg : Gradient f g) (h : StronglyConvex m f) (hl : Lipschitz L g) :
    Between m L f g := ⟨first_order hm hg h, (between_of_lipschitz hL hg hl).high⟩

/-- By how much f(a) is above the parabola at b. -/
def line (m fa fb : R) (a b gb : E) : R := fa - fb - ⟪gb, a - b⟫ - m / 2 * sq (a - b)

/-- By how much f(a) is above the least value that f(b) and both gradients allow; r is 1/(2(L - m)). -/
def above (m r fa fb : R) (a b ga gb : E) : R :=
  fa - fb - ⟪gb, a - b⟫ - m / 2 * sq (a - b) - r * sq (ga - gb - m * (a - b))

/-- The gradient at a minimizer is 0, and elsewhere it shows how much is left. -/
theorem Between.below {m L r c : R} {f : E → R} {g : E → E} (h : Between m L f g) (hL : 0 < L) (hr : r = 1 / (2 * L)) (least : ∀ y, c ≤ f y) (x : E) :
    0 ≤ f x - c - r * sq (g x) := by
  have a := h.high x (x - (1 / L) * g x)
  have b := least (x - (1 / L) * g x)
  have e : ⟪g x, x - (1 / L) * g x - x⟫ + L / 2 * sq (x - (1 / L) * g x - x) = - (r * sq (g x)) := by
    have i : L * (1 / L) = 1 := by grind
    have j : r = 1 / L / 2 := by grind
    rw [j]; clear a b hr j least h
    generalize 1 / L = s at *
    simp only [sq, inner_add, inner_sub, smul_left, add_right, sub_right, smul_right, inner_comm]
    grind
  grind
theorem Between.stationary {m L : R} {f : E → R} {g : E → E} (h : Between m L f g) (hL : 0 < L) {x_star : E} (least : ∀ y, f x_star ≤ f y) : g x_star = 0 := by
  have a := h.below hL rfl least x_star
  have b := inner_self (g x_star)
  have p : 0 < 1 / (2 * L) := div_pos OrderedRing.zero_lt_one (by grind)
  apply definite
  have : ⟪g x_star - 0, g x_star - 0⟫ = sq (g x_star) := by expanded; grind
  rw [this]
  apply Classical.byContradiction; intro n
  have := mul_pos p (b := sq (g x_star)) (by grind)
  grind
/-- What is at most S at first and shrinks by a rate at every step. -/
theorem induction {V : Nat → R} {rate S : R} (hr : 0 ≤ rate) (start : 0 ≤ S - V 0) (step : ∀ k, 0 ≤ rate * V k - V (k + 1)) (k : Nat) : 0 ≤ rate ^ k * S - V k := by
  induction k with
  | zero => rw [Semiring.pow_zero]; grind
  | succ k ih =>
    have := mul_nonneg hr ih
    have := step k
    rw [Semiring.pow_succ]; grind
/-- For a rate whose sign isn't seen: were it below 0, V would be 0 all along. -/
theorem induction_own {V : Nat → R} {rate S : R} (pos : ∀ k, 0 ≤ V k) (start : 0 ≤ S - V 0) (same : 0 ≤ V 0 - S)
    (step : ∀ k, 0 ≤ rate * V k - V (k + 1)) (k : Nat) : 0 ≤ rate ^ k * S - V k := by
  rcases le_total (a := 0) (b := rate) with h | h
  · exact induction h start step k
  · have zero : rate < 0 → ∀ k, V k = 0 := fun r k => by
      apply Classical.byContradiction; intro n
      have a := mul_pos (a := -rate) (b := V k) (by grind) (by have := pos k; grind)
      have := step k; have := pos (k + 1); grind
    rcases Classical.em (rate = 0) with e | e
    · exact induction (by grind) start step k
    · have e0 : S = 0 := by have := zero (by grind) 0; grind
      rw [zero (by grind) k, e0]; grind
/-- a 0 + ... + a (n - 1) -/
def total (a : Nat → R) : Nat → R
  | 0 => 0
  | n + 1 => total a n + a n
theorem telescope {V a : Nat → R} {S : R} (start : 0 ≤ S - V 0) (step : ∀ k, 0 ≤ V k - V (k + 1) - a k) (k : Nat) : 0 ≤ S - V k - total a k := by
  induction k with
  | zero => unfold total; grind
  | succ k ih => have := step k; unfold total; grind
theorem total_mul (c : R) (a : Nat → R) (n : Nat) : total (fun k => c * a k) n = c * total a n := by
  induction n with
  | zero => unfold total; grind
  | succ n ih => unfold total; rw [ih]; grind
theorem total_le {c S : R} {a : Nat → R} {n : Nat} (hc : 0 < c) (h : 0 ≤ c * S - total (fun k => c * a k) n) : total a n ≤ S := by
  rw [total_mul] at h
  apply Classical.byContradiction; intro no
  have := mul_pos hc (b := total a n - S) (by grind)
  grind
theorem cast_pos {n : Nat} (h : 0 < n) : (0 : R) < (n : R) := by
  obtain ⟨m, rfl⟩ : ∃ m, n = m + 1 := ⟨n - 1, by omega⟩
  have := cast_nonneg (R := R) m; have := OrderedRing.zero_lt_one (R := R); rw [Semiring.natCast_succ]; grind
theorem total_sub (a : Nat → R) (c : R) (n : Nat) : total (fun j => a j - c) n = total a n - n * c := by
  induction n with
  | zero => unfold total; rw [Semiring.natCast_zero]; grind
  | succ n ih => unfold total; rw [ih, Semiring.natCast_succ]; grind
theorem div_le_div {a b c : R} (hc : 0 < c) (h : a ≤ b) : a / c ≤ b / c := by
  have := div_nonneg (sub_nonneg h) (le_of_lt hc); grind
/-- A mean is at most what the sum allows for each. -/
theorem mean_le {a : Nat → R} {c S : R} {n : Nat} (hn : 0 < n) (h : total (fun j => a j - c) n ≤ S) : total a n / n ≤ S / n + c := by
  rw [total_sub] at h
  have p := cast_pos (R := R) hn
  generalize (n : R) = m at *
  have := div_le_div p (a := total a n) (b := S + m * c) (by grind)
  have e : (S + m * c) / m = S / m + c := by clear this h; grind
  rw [e] at this; exact this
/-- And the least is no larger than the mean. -/
theorem least_le {a : Nat → R} {c S : R} {n : Nat} (hn : 0 < n) (h : total (fun j => a j - c) n ≤ S) : ∃ j, j < n ∧ a j ≤ S / n + c := by
  apply Classical.byContradiction; intro no
  have all : ∀ m, m ≤ n → 0 < m → m * (S / n + c) < total a m := fun m => by
    induction m with
    | zero => intro _ h; omega
    | succ m ih =>
      intro hm _
      have last : S / n + c < a m := by
        apply Classical.byContradiction; intro o; exact no ⟨m, by omega, by grind⟩
      rw [total, Semiring.natCast_succ]
      rcases Nat.eq_zero_or_pos m with e | e
      · subst e; rw [total, Semiring.natCast_zero]; grind
      · have := ih (by omega) e; grind
  have := all n (Nat.le_refl n) hn
  have m := mean_le hn h
  have p := cast_pos (R := R) hn
  have := mul_le_of_le_div p (a := total a n / n) (b := total a n) (by grind)
  have e : total a n / n * n = total a n := by grind
  have := mul_nonneg (le_of_lt p) (sub_nonneg m)
  grind
theorem squares_of_le {a b : E} (h : ‖a‖ ≤ ‖b‖) : 0 ≤ sq b - sq a := by
  rw [← norm_sq, ← norm_sq]
  have := mul_nonneg (sub_nonneg h) (add_nonneg (norm_nonneg a) (norm_nonneg b)); grind
/-- A sum is at most what is allowed at once, and for each. -/
theorem sum_le {a : Nat → R} {c S : R} {n : Nat} (h : total (fun j => a j - c) n ≤ S) : total a n ≤ S + n * c := by
  rw [total_sub] at h; grind
theorem square_of_length {a : E} {c : R} (h : ‖a‖ ≤ c) : 0 ≤ c ^ 2 - sq a := by
  have n := norm_nonneg a
  have := mul_nonneg (sub_nonneg h) (b := c + ‖a‖) (by grind); rw [← norm_sq]; grind
theorem squares_of_share {a b : E} {c : R} (h : ‖a‖ ≤ c * ‖b‖) : 0 ≤ c ^ 2 * sq b - sq a := by
  rw [← norm_sq a, ← norm_sq b]
  have := mul_nonneg (sub_nonneg h) (b := c * ‖b‖ + ‖a‖) (by have := norm_nonneg a; grind); grind
theorem le_of_sub {a b : R} (h : 0 ≤ b - a) : a ≤ b := by grind
theorem cast_succ (n : Nat) : ((n + 1 : Nat) : R) = (n : R) + 1 := Semiring.natCast_succ n
theorem shift (n : Nat) : (0 : R) ≤ ((n + 1 : Nat) : R) - 1 := by rw [cast_succ]; have := cast_nonneg (R := R) n; grind
theorem line_star {f : E → R} {x_star : E} (least : ∀ y, f x_star ≤ f y) (a : E) : 0 ≤ line 0 (f a) (f x_star) a x_star 0 := by
  have := least a
  simp only [line, inner_zero]; grind
theorem line_of {m fa fb c : R} {a b g : E} (h : c ≤ fa) (e : c = fb + ⟪g, a - b⟫ + m / 2 * sq (a - b)) : 0 ≤ line m fa fb a b g := by
  unfold line; grind
theorem lt_of_pos {lo hi w : R} (h : 0 < w) (e : hi - lo = w) : lo < hi := by grind
/-- The place of a number in its range: 0 at the lower end, 1 at the upper one. -/
theorem place {lo hi : R} (a : R) (w : lo < hi) : ∃ u : R, a = lo + (hi - lo) * u := ⟨(a - lo) / (hi - lo), by grind⟩
theorem place_pos {lo hi a u : R} (w : lo < hi) (e : a = lo + (hi - lo) * u) (h : lo < a) : 0 < u := by
  apply Classical.byContradiction; intro n
  have := mul_nonneg (a := hi - lo) (b := -u) (by grind) (by grind); grind
theorem place_nonneg {lo hi a u : R} (w : lo < hi) (e : a = lo + (hi - lo) * u) (h : lo ≤ a) : 0 ≤ u := by
  apply Classical.byContradiction; intro n
  have := mul_pos (a := hi - lo) (b := -u) (by grind) (by grind); grind
theorem place_lt {lo hi a u : R} (w : lo < hi) (e : a = lo + (hi - lo) * u) (h : a < hi) : 0 < 1 - u := by
  apply Classical.byContradiction; intro n
  have := mul_nonneg (a := hi - lo) (b := u - 1) (by grind) (by grind); grind
theorem place_le {lo hi a u : R} (w : lo < hi) (e : a = lo + (hi - lo) * u) (h : a ≤ hi) : 0 ≤ 1 - u := by
  apply Classical.byContradiction; intro n
  have := mul_pos (a := hi - lo) (b := u - 1) (by grind) (by grind); grind
theorem root_pos {a : R} (h : 0 < a) : ∃ r : R, 0 < r ∧ a = r ^ 2 :=
  have e := sqrt_mul_self (le_of_lt h)
  ⟨sqrt a, by
    rcases Classical.em (sqrt a = 0) with z | z
    · rw [z] at e; grind
    · have := sqrt_nonneg a; grind, by grind⟩
theorem root_nonneg {a : R} (h : 0 ≤ a) : ∃ r : R, 0 ≤ r ∧ a = r ^ 2 := ⟨sqrt a, sqrt_nonneg a, by have := sqrt_mul_self h; grind⟩
theorem root_lt {r : R} (h : 0 ≤ r) (e : 0 < 1 - r ^ 2) : 0 < 1 - r := by
  apply Classical.byContradiction; intro n
  have := mul_nonneg (a := r - 1) (b := r + 1) (by grind) (by grind); grind
theorem square_pow (a : R) (n : Nat) : (a ^ 2) ^ n = a ^ n * a ^ n := by
  induction n with
  | zero => simp only [Semiring.pow_zero]; grind
  | succ n ih => rw [Semiring.pow_succ, ih, Semiring.pow_succ]; grind
theorem power_mul (a : R) (m n : Nat) : a ^ (m * n) = (a ^ m) ^ n := by
  induction n with
  | zero => rw [Nat.mul_zero, Semiring.pow_zero, Semiring.pow_zero]
  | succ n ih => rw [Nat.mul_succ, Semiring.pow_add, ih, Semiring.pow_succ]
theorem max_eq_left {a b : R} (h : 0 ≤ a - b) : max a b = a := by have := max_cases a b; grind
theorem max_eq_right {a b : R} (h : 0 ≤ b - a) : max a b = b := by have := max_cases a b; grind
/-- A bound by one of two is one by the larger. -/
theorem max_left {a d : R} (b : R) (ha : 0 ≤ a) (hd : 0 ≤ d) (n : Nat) : a ^ n * d ≤ (max a b) ^ n * d := by
  have := mul_nonneg (sub_nonneg (pow_le_pow ha (le_max_left a b) n)) hd; grind
theorem max_right {b d : R} (a : R) (hb : 0 ≤ b) (hd : 0 ≤ d) (n : Nat) : b ^ n * d ≤ (max a b) ^ n * d := by
  have := mul_nonneg (sub_nonneg (pow_le_pow hb (le_max_right a b) n)) hd; grind
theorem sqrt_eq {a r : R} (h : 0 ≤ r) (e : a = r * r) : sqrt a = r := by
  have n := sqrt_nonneg a
  have s := sqrt_mul_self (a := a) (by rw [e]; exact mul_nonneg h h)
  have l := (abs_le (a := r) n (by grind)).1
  have m := (abs_le (a := sqrt a) h (by grind)).1
  grind
/-- Two ways to write a vector. -/
macro "vectors" : tactic => `(tactic| first | rfl | (apply definite; (try simp only [Semiring.natCast_zero]); expanded; grind))
/-- An equation between inner products and numbers. -/
macro "identity" : tactic => `(tactic| ((try simp only [above, line, sq, inner_add, inner_sub, smul_left, inner_zero, add_right, sub_right, smul_right, zero_right, inner_comm]) <;> grind))

theorem limit {a b : R} (h : ∀ t, 0 < t → t ≤ 1 → 0 ≤ t * a + t * t * b) : 0 ≤ a := by
  have one : (0 : R) < 1 := OrderedRing.zero_lt_one
  apply Classical.byContradiction; intro n
  have s := square_nonneg b
  have p : 0 < 2 * (b * b + 1) := by grind
  obtain ⟨t, t0, t1, t2⟩ := smaller one (div_pos (a := -a) (by grind) p)
  have t2 := mul_le_of_le_div p t2
  have h := h t t0 t1
  have q := square_nonneg (b - 1)
  have := mul_nonneg (mul_nonneg (le_of_lt t0) (le_of_lt t0)) (b := 2 * (b * b + 1) - 2 * b) (by grind)
  have := mul_nonneg (le_of_lt t0) (b := -a - t * (2 * (b * b + 1))) (by grind)
  have := mul_pos t0 (b := -a) (by grind)
  grind

/-- x minimizes h and the squared distance to z over 2 eta: the proximal step from z. -/
def Prox (eta : R) (h : E → R) (z x : E) : Prop := ∀ y, h x + sq (x - z) / (2 * eta) ≤ h y + sq (y - z) / (2 * eta)

/-- A proximal step is one against a subgradient at its end. -/
theorem Prox.subgradient {eta : R} {h : E → R} {z x : E} (p : Prox eta h z x) (c : Convex h) (pos : 0 < eta) :
    ∃ s : E, x = z - eta * s ∧ ∀ y, h x + ⟪s, y - x⟫ ≤ h y := by
  refine ⟨(1 / eta) * (z - x), by apply definite; expanded; grind, fun y => ?_⟩
  have := limit (a := h y - (h x + ⟪(1 / eta) * (z - x), y - x⟫)) (b := sq (y - x) / (2 * eta)) (fun t t0 t1 => by
    have a := p (x + t * (y - x))
    have b := c x y t (le_of_lt t0) t1
    have e : sq (x + t * (y - x) - z) = sq (x - z) + 2 * t * ⟪x - z, y - x⟫ + t * t * sq (y - x) := by expanded; grind
    have f : ⟪(1 / eta) * (z - x), y - x⟫ = -(⟪x - z, y - x⟫ / eta) := by expanded; grind
    rw [e] at a; rw [f]
    clear e f p c
    generalize sq (x - z) = A at *
    generalize ⟪x - z, y - x⟫ = B at *
    generalize sq (y - x) = C at *
    generalize h (x + t * (y - x)) = H at *
    have i : eta * eta⁻¹ = 1 := Field.mul_inv_cancel (by grind)
    have j : (2 * eta)⁻¹ = eta⁻¹ / 2 := by grind
    simp only [Field.div_eq_mul_inv, j] at *
    generalize eta⁻¹ = r at *
    grind)
  grind

/-- x is the point of C that is nearest to z. -/
def Projection (C : E → Prop) (z x : E) : Prop := C x ∧ ∀ y, C y → sq (x - z) ≤ sq (y - z)
/-- What a projection moves a point by is normal to the set. -/
theorem Projection.normal {C : E → Prop} {z x y : E} (p : Projection C z x) (c : ∀ a b, ∀ t : R, C a → C b → 0 ≤ t → t ≤ 1 → C (a + t * (b - a))) (hy : C y) :
    0 ≤ ⟪z - x, x - y⟫ := by
  have := limit (a := 2 * ⟪z - x, x - y⟫) (b := sq (y - x)) (fun t t0 t1 => by
    have a := p.2 _ (c x y t p.1 hy (le_of_lt t0) t1)
    have e : sq (x + t * (y - x) - z) = sq (x - z) + 2 * t * ⟪z - x, x - y⟫ + t * t * sq (y - x) := by expanded; grind
    rw [e] at a; grind)
  grind

/-- Where a sum is least, subgradients of both parts cancel. -/
theorem Between.optimal {m L : R} {f h : E → R} {f' : E → E} (b : Between m L f f') (c : Convex h) {x_star : E}
    (least : ∀ y, f x_star + h x_star ≤ f y + h y) (y : E) : h x_star + ⟪(-1 : R) * f' x_star, y - x_star⟫ ≤ h y := by
  have := limit (a := h y - (h x_star + ⟪(-1 : R) * f' x_star, y - x_star⟫)) (b := L / 2 * sq (y - x_star)) (fun t t0 t1 => by
    have a := least (x_star + t * (y - x_star))
    have u := b.high x_star (x_star + t * (y - x_star))
    have v := c x_star y t (le_of_lt t0) t1
    have e : sq (x_star + t * (y - x_star) - x_star) = t * t * sq (y - x_star) := by expanded; grind
    have g : ⟪f' x_star, x_star + t * (y - x_star) - x_star⟫ = t * ⟪f' x_star, y - x_star⟫ := by expanded; grind
    rw [e, g] at u; rw [smul_left]
    clear e g b c least
    generalize f (x_star + t * (y - x_star)) = F at *
    generalize h (x_star + t * (y - x_star)) = H at *
    generalize ⟪f' x_star, y - x_star⟫ = B at *
    generalize sq (y - x_star) = C at *
    grind)
  grind

/-- x 0 + ... + x (n - 1) -/
def vectorTotal (x : Nat → E) : Nat → E
  | 0 => 0
  | n + 1 => vectorTotal x n + x n
theorem vectorTotal_succ (x : Nat → E) (n : Nat) : vectorTotal x (n + 1) = vectorTotal x n + x n := rfl
theorem total_succ (a : Nat → R) (n : Nat) : total a (n + 1) = total a n + a n := rfl
/-- The mean of the first n points. -/
def average (x : Nat → E) (n : Nat) : E := (1 / (n : R)) * vectorTotal x n
/-- Jensen's inequality -/
theorem jensen {f : E → R} (c : Convex f) (x : Nat → E) {n : Nat} (hn : 0 < n) : f (average x n) ≤ total (fun j => f (x j)) n / n := by
  induction n with
  | zero => omega
  | succ n ih =>
    rcases Nat.eq_zero_or_pos n with e | e
    · subst e
      have : average x (0 + 1) = x 0 := by
        apply definite; unfold average vectorTotal vectorTotal; simp only [Semiring.natCast_succ, Semiring.natCast_zero]; expanded; grind
      rw [this]; unfold total total; simp only [Semiring.natCast_succ, Semiring.natCast_zero]; grind
    · have ih := ih e
      have p := cast_pos (R := R) e
      have one := OrderedRing.zero_lt_one (R := R)
      have a : average x (n + 1) = average x n + (1 / ((n : R) + 1)) * (x n - average x n) := by
        apply definite; unfold average; rw [vectorTotal_succ, Semiring.natCast_succ]
        generalize vectorTotal x n = v; generalize (n : R) = m at *; expanded; grind
      have b := c (average x n) (x n) (1 / ((n : R) + 1)) (div_nonneg (le_of_lt one) (by grind)) (by
        have := mul_nonneg (a := (n : R)) (b := 1 / ((n : R) + 1)) (le_of_lt p) (div_nonneg (le_of_lt one) (by grind)); grind)
      rw [← a] at b
      unfold total; rw [Semiring.natCast_succ]
      generalize f (average x (n + 1)) = A at *
      generalize f (average x n) = B at *
      generalize f (x n) = C at *
      generalize total (fun j => f (x j)) n = S at *
      generalize sq (x n - average x n) = q at *
      generalize (n : R) = m at *
      have d := mul_nonneg (sub_nonneg ih) (b := m / (m + 1)) (div_nonneg (le_of_lt p) (by grind))
      have e : (S / m - B) * (m / (m + 1)) = S / (m + 1) - m / (m + 1) * B := by clear ih b d a; grind
      have g : (1 : R) - 1 / (m + 1) = m / (m + 1) := by clear ih b d a; grind
      have h : (S + C) / (m + 1) = S / (m + 1) + 1 / (m + 1) * C := by clear ih b d a; grind
      rw [e] at d; rw [g] at b; rw [h]; clear e g h ih a; grind
theorem jensen_gap {f : E → R} (c : Convex f) (x : Nat → E) {n : Nat} (hn : 0 < n) (s : R) : f (average x n) - s ≤ total (fun j => f (x j) - s) n / n := by
  rw [total_sub]
  have := jensen c x hn
  have p := cast_pos (R := R) hn
  generalize (n : R) = m at *
  have e : (total (fun j => f (x j)) n - m * s) / m = total (fun j => f (x j)) n / m - s := by clear this; grind
  rw [e]; grind

variable {Ω : Type}
/-- A mean over what is drawn in one step: linear, and nowhere negative for what is not. Of finitely many outcomes, a sum with weights. -/
structure Chance (R : Type) [Reals R] (Ω : Type) where
  mean : (Ω → R) → R
  add : ∀ a b : Ω → R, mean (fun ω => a ω + b ω) = mean a + mean b
  mul : ∀ (c : R) (a : Ω → R), mean (fun ω => c * a ω) = c * mean a
  one : mean (fun _ => 1) = 1
  nonneg : ∀ a : Ω → R, (∀ ω, 0 ≤ a ω) → 0 ≤ mean a
  /-- There is something to draw. -/
  any : Ω

/-- The same draws but for that of step n. -/
def redraw (ω : Nat → Ω) (n : Nat) (a : Ω) : Nat → Ω := fun j => if j = n then a else ω j
/-- The mean of what depends on the draws of the first n steps, which know nothing of each other. -/
def Chance.expect (M : Chance R Ω) : Nat → ((Nat → Ω) → R) → R
  | 0, φ => φ (fun _ => M.any)
  | n + 1, φ => M.expect n (fun ω => M.mean (fun a => φ (redraw ω n a)))

theorem Chance.sub (M : Chance R Ω) (a b : Ω → R) : M.mean (fun ω => a ω - b ω) = M.mean a - M.mean b := by
  have e : (fun ω => a ω - b ω) = fun ω => a ω + (-1) * b ω := by funext _; grind
  rw [e, M.add, M.mul]; grind
theorem Chance.const (M : Chance R Ω) (c : R) : M.mean (fun _ => c) = c := by
  have := M.mul c (fun _ => 1); rw [M.one] at this
  have e : (fun _ : Ω => c * (1 : R)) = fun _ => c := by funext _; grind
  rw [e] at this; grind
theorem Chance.expect_sub (M : Chance R Ω) (n : Nat) : ∀ a b : (Nat → Ω) → R, M.expect n (fun ω => a ω - b ω) = M.expect n a - M.expect n b := by
  induction n with
  | zero => intros; rfl
  | succ n ih => intro a b; simp only [Chance.expect]; rw [← ih]; congr; funext ω; exact M.sub _ _
theorem Chance.expect_mul (M : Chance R Ω) (n : Nat) (c : R) : ∀ a : (Nat → Ω) → R, M.expect n (fun ω => c * a ω) = c * M.expect n a := by
  induction n with
  | zero => intros; rfl
  | succ n ih => intro a; simp only [Chance.expect]; rw [← ih]; congr; funext ω; exact M.mul _ _
theorem Chance.expect_const (M : Chance R Ω) (n : Nat) (c : R) : M.expect n (fun _ => c) = c := by
  induction n with
  | zero => rfl
  | succ n ih => simp only [Chance.expect, M.const]; exact ih
theorem Chance.expect_nonneg (M : Chance R Ω) (n : Nat) : ∀ a : (Nat → Ω) → R, (∀ ω, 0 ≤ a ω) → 0 ≤ M.expect n a := by
  induction n with
  | zero => intro a h; exact h _
  | succ n ih => intro a h; exact ih _ (fun ω => M.nonneg _ (fun _ => h _))

/-- What a process has come to depends on earlier draws only. -/
theorem earlier {S : Type} {s : (Nat → Ω) → Nat → S} (start : ∀ p q, s p 0 = s q 0)
    (step : ∀ p q k, s p k = s q k → p k = q k → s p (k + 1) = s q (k + 1)) (j n : Nat) (ω : Nat → Ω) (a : Ω) (hj : j ≤ n) : s (redraw ω n a) j = s ω j := by
  have all : ∀ m (p q : Nat → Ω), (∀ i, i < m → p i = q i) → s p m = s q m := fun m => by
    induction m with
    | zero => intro p q _; exact start p q
    | succ m ih => intro p q h; exact step p q m (ih p q (fun i hi => h i (by omega))) (h m (by omega))
  exact all j _ _ (fun i hi => by unfold redraw; rw [if_neg (by omega)])
theorem redrawn (ω : Nat → Ω) (n : Nat) (a : Ω) : redraw ω n a n = a := if_pos rfl

/-- One step: N is at least 0 in the mean, and the noise d leads nowhere. -/
theorem Chance.drift (M : Chance R Ω) {b N d : Ω → R} {c : R} (h : ∀ ω, 0 ≤ c - b ω - N ω - d ω) (hN : 0 ≤ M.mean N) (hd : M.mean d = 0) : 0 ≤ c - M.mean b := by
  have n := M.nonneg _ h
  rw [M.sub, M.sub, M.sub, M.const, hd] at n; grind
theorem Chance.both (M : Chance R Ω) {a b : Ω → R} (ha : 0 ≤ M.mean a) (hb : 0 ≤ M.mean b) : 0 ≤ M.mean (fun ω => a ω + b ω) := by
  rw [M.add]; exact add_nonneg ha hb
theorem Chance.below (M : Chance R Ω) {a : Ω → R} {c w : R} (hw : 0 ≤ w) (h : M.mean a ≤ c) : 0 ≤ M.mean (fun ω => w * (c - a ω)) := by
  rw [M.mul, M.sub, M.const]; exact mul_nonneg hw (sub_nonneg h)

/-- g has the mean m. -/
def Unbiased (M : Chance R Ω) (g : Ω → E) (m : E) : Prop := ∀ v, M.mean (fun ω => ⟪g ω, v⟫) = ⟪m, v⟫
theorem Unbiased.noise {M : Chance R Ω} {g : Ω → E} {m : E} (h : Unbiased M g m) (v : E) : M.mean (fun ω => ⟪g ω - m, v⟫) = 0 := by
  have e : (fun ω => ⟪g ω - m, v⟫) = fun ω => ⟪g ω, v⟫ - ⟪m, v⟫ := by funext _; rw [inner_sub]
  rw [e, M.sub, M.const, h v]; grind
theorem Chance.expect_add (M : Chance R Ω) (n : Nat) (a b : (Nat → Ω) → R) : M.expect n (fun ω => a ω + b ω) = M.expect n a + M.expect n b := by
  have e : (fun ω => a ω + b ω) = fun ω => a ω - (-1) * b ω := by funext _; grind
  rw [e, M.expect_sub, M.expect_mul]; grind
/-- What is known earlier has the same mean later. -/
theorem Chance.expect_total (M : Chance R Ω) {q : Nat → (Nat → Ω) → R} (h : ∀ j n ω a, j ≤ n → q j (redraw ω n a) = q j ω) (k : Nat) :
    M.expect k (fun ω => total (fun j => q j ω) k) = total (fun j => M.expect j (q j)) k := by
  have same : ∀ m n ω a, m ≤ n → total (fun j => q j (redraw ω n a)) m = total (fun j => q j ω) m := fun m n ω a => by
    induction m with
    | zero => intro _; rfl
    | succ m ih => intro hm; unfold total; rw [ih (by omega), h m n ω a (by omega)]
  induction k with
  | zero => rfl
  | succ k ih =>
    show M.expect k (fun ω => M.mean (fun a => total (fun j => q j (redraw ω k a)) (k + 1))) = _
    have e : (fun ω => M.mean (fun a => total (fun j => q j (redraw ω k a)) (k + 1))) = fun ω => total (fun j => q j ω) k + q k ω := by
      funext ω
      have e : (fun a => total (fun j => q j (redraw ω k a)) (k + 1)) = fun _ => total (fun j => q j ω) k + q k ω := by
        funext a; rw [total_succ, same k k ω a (Nat.le_refl k), h k k ω a (Nat.le_refl k)]
      rw [e, M.const]
    rw [e, M.expect_add, ih]; rfl
theorem Chance.jensen_gap (M : Chance R Ω) {f : E → R} (c : Convex f) {x : (Nat → Ω) → Nat → E} (h : ∀ j n ω a, j ≤ n → x (redraw ω n a) j = x ω j)
    {n : Nat} (hn : 0 < n) (s : R) : M.expect n (fun ω => f (average (x ω) n) - s) ≤ total (fun j => M.expect j (fun ω => f (x ω j) - s)) n / n := by
  have a := M.expect_nonneg n _ (fun ω => sub_nonneg (Boundlab.jensen_gap c (x ω) hn s))
  have b := M.expect_total (q := fun j ω => f (x ω j) - s) (fun j m ω a hj => by rw [h j m ω a hj]) n
  have e : (fun ω => total (fun j => f (x ω j) - s) n / (n : R)) = fun ω => (1 / (n : R)) * total (fun j => f (x ω j) - s) n := by funext _; grind
  rw [M.expect_sub, e, M.expect_mul, b] at a; grind
/-- The noise of what has the mean v/n, where the squares of its n parts add up to that of v. -/
theorem Chance.coordinate {M : Chance R Ω} {n w : R} {P : Ω → E → E} (hn : 0 < n) (mean : ∀ v, Unbiased M (fun i => n * P i v) v)
    (square : ∀ v, M.mean (fun i => n * sq (P i v)) = sq v) (hw : 0 ≤ w) (v : E) :
    (0 : R) ≤ M.mean (fun i => w * ((n - 1) / n / n * sq v - sq (P i v - (1 / n) * v))) := by
  have a := square v
  have b : M.mean (fun i => ⟪n * P i v, v⟫) = ⟪v, v⟫ := mean v v
  have e : (fun i => w * ((n - 1) / n / n * sq v - sq (P i v - (1 / n) * v))) =
      fun i => w * ((n - 1) / n / n * sq v - 1 / n / n * sq v - (1 / n * (n * sq (P i v)) - 2 / n / n * ⟪n * P i v, v⟫)) := by
    funext i; expanded; grind
  have c := M.mul (1 / n) (fun i => n * sq (P i v))
  have d := M.mul (2 / n / n) (fun i => ⟪n * P i v, v⟫)
  rw [e, M.mul]; simp only [M.sub, M.const, c, d, a, b]
  clear a b c d e mean square
  exact of_eq (b := (0 : R)) (le_refl 0) (by grind)
theorem Chance.part {M : Chance R Ω} {n : R} {P : Ω → E → E} (hn : 0 < n) (mean : ∀ v, Unbiased M (fun i => n * P i v) v) (v u : E) :
    M.mean (fun i => ⟪P i v - (1 / n) * v, u⟫) = 0 := by
  have b := mean v u
  have e : (fun i => ⟪P i v - (1 / n) * v, u⟫) = fun i => 1 / n * ⟪n * P i v, u⟫ - 1 / n * ⟪v, u⟫ := by funext i; expanded; grind
  rw [e, M.sub, M.mul, M.const, b]; grind

/-- The upper parabola along a line. -/
theorem Between.along {m L : R} {f : E → R} {g : E → E} (h : Between m L f g) (x d : E) (s : R) : f (x - s * d) ≤ f x - s * ⟪g x, d⟫ + L / 2 * (s * s) * sq d := by
  have a := h.high x (x - s * d)
  have e : f x + ⟪g x, x - s * d - x⟫ + L / 2 * sq (x - s * d - x) = f x - s * ⟪g x, d⟫ + L / 2 * (s * s) * sq d := by clear a h; identity
  rw [e] at a; exact a
/-- Short gradient steps never lead above the start. -/
theorem Between.descends {m L eta : R} {f : E → R} {g : E → E} (h : Between m L f g) {x : Nat → E} (method : ∀ k, x (k + 1) = x k - eta * g (x k))
    (low : 0 ≤ eta) (high : 0 ≤ 2 - eta * L) (k : Nat) : f (x k) ≤ f (x 0) := by
  induction k with
  | zero => exact le_refl _
  | succ k ih =>
    have a := h.along (x k) (g (x k)) eta
    have b := mul_nonneg (mul_nonneg low high) (inner_self (g (x k)))
    rw [method]; clear method h; simp only [sq] at a; grind
/-- Where f is least along a line, its gradient is at right angles to it. -/
theorem Between.search {m L t : R} {f : E → R} {g : E → E} (h : Between m L f g) {x y d : E} (e : y = x - t * d) (least : ∀ s : R, f y ≤ f (x - s * d)) : 0 = ⟪g y, d⟫ := by
  have all : ∀ s : R, 0 ≤ s * -⟪g y, d⟫ + s * s * (L / 2 * sq d) := fun s => by
    have a := least (t + s)
    have b := h.along y d s
    have v : x - (t + s) * d = y - s * d := by rw [e]; clear a b e least h; vectors
    rw [v] at a; clear v e least h; grind
  have a := limit (fun s _ _ => all s)
  have b := limit (a := ⟪g y, d⟫) (b := L / 2 * sq d) (fun s _ _ => of_eq (all (-s)) (by clear all least; grind))
  clear all least; grind
theorem smul_of_sq {v : E} (z : sq v = 0) (a b : R) : a * v = b * v := by
  have : v = 0 := definite v 0 (by expand; grind)
  subst this; apply definite; expanded; grind
/-- A vector over its length: where that is 0, any number does. -/
theorem over_length (v : E) : ∃ t : R, (∀ c : R, (c / ‖v‖) * v = (c / t) * v) ∧ 0 ≤ t ^ 2 - sq v ∧ 0 < t := by
  have one : (0 : R) < 1 := OrderedRing.zero_lt_one
  rcases Classical.em (sq v = 0) with z | z
  · exact ⟨1, fun _ => smul_of_sq z _ _, by grind, one⟩
  · have a := norm_sq v; have b := norm_nonneg v
    have : ‖v‖ ≠ 0 := fun e => z (by rw [← a, e]; grind)
    exact ⟨‖v‖, fun _ => rfl, by grind, by grind⟩
/-- Polyak's step is at least c/(2 L) long, and at most c/(2 m); where the gradient is 0, any length does. -/
theorem Between.polyak {m L c : R} {f : E → R} {g : E → E} (h : Between m L f g) (hm : 0 ≤ m) (hL : 0 < L) (hc : 0 < c) {x_star : E} (least : ∀ y, f x_star ≤ f y) (x : E) :
    ∃ t : R, (c * (f x - f x_star) / sq (g x)) * g x = t * g x ∧ 0 = t * sq (g x) - c * (f x - f x_star) ∧ 0 < t ∧
      (0 < m → 0 < L - m → ∃ u : R, 0 ≤ u ∧ 0 ≤ 1 - u ∧ t = c / (2 * L) + (c / (2 * m) - c / (2 * L)) * u) := by
  have short : 0 < c / (2 * L) := div_pos hc (by grind)
  have below := h.below hL rfl least x
  have low := h.low x x_star
  have gap := sub_nonneg (least x)
  clear h least
  rcases Classical.em (sq (g x) = 0) with z | z
  · refine ⟨c / (2 * L), smul_of_sq z _ _, ?_, short, fun _ _ => ⟨0, le_refl _, by have := OrderedRing.zero_lt_one (R := R); grind, by clear below low; grind⟩⟩
    have v : g x = 0 := definite _ 0 (by clear below low; expand; grind)
    have a := mul_nonneg hm (inner_self (x_star - x))
    rw [v, inner_zero] at low
    have e : f x - f x_star = 0 := by clear below short; simp only [sq] at low; grind
    rw [z, e]; clear below low a; grind
  · have G : 0 < sq (g x) := by have := inner_self (g x); clear below low; grind
    have square := inner_self (g x + m * (x_star - x))
    have e : ⟪g x + m * (x_star - x), g x + m * (x_star - x)⟫ = sq (g x) + 2 * m * (⟪g x, x_star - x⟫ + m / 2 * sq (x_star - x)) := by clear below low square; identity
    have pl : 0 ≤ sq (g x) - 2 * m * (f x - f x_star) := of_eq (add_nonneg square (mul_nonneg (add_nonneg hm hm) (sub_nonneg low))) (by rw [e]; clear below low square e; grind)
    clear e square low
    refine ⟨_, rfl, ?_⟩
    generalize f x - f x_star = a at *
    generalize sq (g x) = q at *
    have l : c / (2 * L) ≤ c * a / q := le_of_sub (of_eq (div_nonneg (mul_nonneg (le_of_lt hc) below) (le_of_lt G)) (by clear below pl short; grind))
    refine ⟨by clear l below pl short; grind, lt_of_lt_of_le short l, fun m0 wide => ?_⟩
    have u : c * a / q ≤ c / (2 * m) := le_of_sub (of_eq (div_nonneg (div_nonneg (mul_nonneg (le_of_lt hc) pl) (le_of_lt G)) (add_nonneg hm hm)) (by clear l below pl short; grind))
    have w : c / (2 * L) < c / (2 * m) := lt_of_pos (div_pos (div_pos (mul_pos hc wide) hL) (pos_add m0 hm)) (by clear u l below pl short; grind)
    obtain ⟨p, e⟩ := place (c * a / q) w
    exact ⟨p, place_nonneg w e l, place_le w e u, e⟩

/-- An equation may be multiplied by any number. -/
theorem mul_zero (w : R) {a : R} (h : 0 = a) : 0 = w * a := by rw [← h]; grind

/-! Equalities are shown as bounds are, with 0 = a in the place of 0 ≤ a. -/
theorem Equal.of_eq {a b : R} (h : 0 = b) (e : a = b) : 0 = a := by rw [e]; exact h
theorem Equal.add {a b : R} (ha : 0 = a) (hb : 0 = b) : 0 = a + b := by grind
theorem Equal.sub {a b : R} (h : a = b) : 0 = b - a := by grind
theorem Equal.of_sub {a b : R} (h : 0 = b - a) : a = b := by grind
theorem Equal.of_squares {a : E} {b : R} (hb : 0 ≤ b) (h : ‖a‖ * ‖a‖ = b * b) : ‖a‖ = b :=
  le_antisymm (le_of_squares hb (le_of_eq h)) (le_of_squares (norm_nonneg a) (le_of_eq h.symm))
theorem Equal.squares {a b : E} {c : R} (h : ‖a‖ = c * ‖b‖) : 0 = c ^ 2 * sq b - sq a := by
  rw [← norm_sq a, ← norm_sq b, h]; grind
theorem Equal.induction {V : Nat → R} {rate S : R} (start : 0 = S - V 0) (step : ∀ k, 0 = rate * V k - V (k + 1)) (k : Nat) : 0 = rate ^ k * S - V k := by
  induction k with
  | zero => rw [Semiring.pow_zero]; clear step; grind
  | succ k ih => have := step k; rw [Semiring.pow_succ]; clear step; grind
theorem Equal.expect (M : Chance R Ω) (n : Nat) {a : (Nat → Ω) → R} (h : ∀ ω, 0 = a ω) : 0 = M.expect n a := by
  rw [← funext h, M.expect_const]
theorem Equal.drift (M : Chance R Ω) {b N d : Ω → R} {c : R} (h : ∀ ω, 0 = c - b ω - N ω - d ω) (hN : 0 = M.mean N) (hd : M.mean d = 0) : 0 = c - M.mean b := by
  have n := congrArg M.mean (funext h)
  rw [M.sub, M.sub, M.sub, M.const, M.const, hd] at n; clear h; grind
theorem Equal.mean (M : Chance R Ω) {a : Ω → R} {c : R} (w : R) (h : M.mean a = c) : 0 = M.mean (fun ω => w * (c - a ω)) := by
  rw [M.mul, M.sub, M.const]; exact mul_zero w (Equal.sub h)

theorem Chance.mono (M : Chance R Ω) {a b : Ω → R} (h : ∀ ω, a ω ≤ b ω) : M.mean a ≤ M.mean b := by
  have := M.nonneg _ (fun ω => sub_nonneg (h ω)); rw [M.sub] at this; exact le_of_sub this
/-- |u|² ≤ 2 |u - v|² + 2 |v|², in the mean. -/
theorem Chance.spread (M : Chance R Ω) {u v : Ω → E} {a b : R} (ha : M.mean (fun i => sq (u i - v i)) ≤ a) (hb : M.mean (fun i => sq (v i)) ≤ b) :
    M.mean (fun i => sq (u i)) ≤ 2 * a + 2 * b := by
  have := M.mono (a := fun i => sq (u i)) (b := fun i => 2 * sq (u i - v i) + 2 * sq (v i)) (fun i =>
    le_of_sub (of_eq (inner_self (u i - v i - v i)) (by clear ha hb; identity)))
  rw [M.add, M.mul, M.mul] at this; grind
/-- The mean of smooth functions is smooth. -/
theorem Chance.high {M : Chance R Ω} {m L : R} {F : Ω → E → R} {F' : Ω → E → E} {f : E → R} {f' : E → E} (b : ∀ i, Between m L (F i) (F' i))
    (value : ∀ x, f x = M.mean (fun i => F i x)) (slope : ∀ x, Unbiased M (fun i => F' i x) (f' x)) (x y : E) : f y ≤ f x + ⟪f' x, y - x⟫ + L / 2 * sq (y - x) := by
  have := M.mono (fun i => (b i).high x y)
  rw [M.add, M.add, M.const, slope x (y - x), ← value, ← value] at this; exact this
/-- A strongly convex function grows quadratically from its minimizer. -/
theorem StronglyConvex.grows {m : R} {f : E → R} (c : StronglyConvex m f) {x_star : E} (least : ∀ y, f x_star ≤ f y) (a : E) : 0 ≤ line m (f a) (f x_star) a x_star 0 := by
  unfold line; rw [inner_zero]
  exact limit (b := m / 2 * sq (a - x_star)) (fun t t0 t1 =>
    of_eq (sub_nonneg (le_trans (least _) (c x_star a t (le_of_lt t0) t1))) (by clear c least; grind))
/-- A parabola that opens upwards and has one zero at most. -/
theorem bowl {a b c : R} (u : R) (ha : 0 ≤ a) (hc : 0 ≤ c) (h : 0 ≤ 4 * a * c - b * b) : 0 ≤ a * u ^ 2 + b * u + c := by
  have s := add_nonneg (mul_nonneg ha (square_nonneg u)) hc
  have t := add_nonneg (square_nonneg (a * (u * u) - c)) (mul_nonneg h (square_nonneg u))
  have := (abs_le (a := b * u) s (le_of_sub (of_eq t (by clear s t h; grind)))).2
  clear s t h; grind
/-- A step along a coordinate that is drawn, where f has the curvature L at most along each. -/
theorem Chance.along {M : Chance R Ω} {n w L s c : R} {P : Ω → E → E} {f : E → R} {f' : E → E} (hn : 0 < n) (mean : ∀ v, Unbiased M (fun i => n * P i v) v)
    (square : ∀ v, M.mean (fun i => n * sq (P i v)) = sq v) (high : ∀ i x v, ∀ t : R, f (x - t * P i v) ≤ f x - t * ⟪P i v, f' x⟫ + L / 2 * t ^ 2 * sq (P i v))
    (hw : 0 ≤ w) {x : E} {y : Ω → E} (step : ∀ i, y i = x - s * P i (f' x)) (gain : c = s * (1 - L * s / 2) / n) :
    0 ≤ M.mean (fun i => w * (f x - c * sq (f' x) - f (y i))) := by
  have a := M.mono (a := fun i => f (y i)) (b := fun i => f x - s / n * ⟪n * P i (f' x), f' x⟫ + L / 2 * s ^ 2 / n * (n * sq (P i (f' x)))) (fun i => by
    show f (y i) ≤ _
    rw [step, smul_left]; exact le_trans (high i x (f' x) s) (le_of_eq (by clear mean square high step gain; grind)))
  rw [M.add, M.sub, M.const, M.mul (s / n), M.mul (L / 2 * s ^ 2 / n), square, mean (f' x) (f' x)] at a
  rw [M.mul, M.sub, M.const]
  exact mul_nonneg hw (of_eq (sub_nonneg a) (by rw [gain]; clear a mean square high step gain; grind))
/-- What is at most 0 at first stays so, whatever share of it each step leaves. -/
theorem induction_below {V rate : Nat → R} (hr : ∀ k, 0 ≤ rate k) (start : 0 ≤ 0 - V 0) (step : ∀ k, 0 ≤ rate k * V k - V (k + 1)) (k : Nat) : 0 ≤ 0 - V k := by
  induction k with
  | zero => exact start
  | succ k ih => exact of_eq (add_nonneg (mul_nonneg (hr k) ih) (step k)) (by clear hr step; grind)
/-- Steps towards points of a convex set do not leave it. -/
theorem stays {C : E → Prop} {x v : Nat → E} {a b : Nat → R} (c : ∀ a b, ∀ t : R, C a → C b → 0 ≤ t → t ≤ 1 → C (a + t * (b - a))) (start : C (x 0)) (inside : ∀ k, C (v k))
    (step : ∀ k, x (k + 1) = a k * x k + b k * v k) (ha : ∀ k, 0 ≤ a k) (hb : ∀ k, 0 ≤ b k) (one : ∀ k, a k = 1 - b k) (k : Nat) : C (x k) := by
  induction k with
  | zero => exact start
  | succ k ih =>
    have e : x (k + 1) = x k + b k * (v k - x k) := by rw [step, one]; clear c step one ha hb inside; vectors
    rw [e]; exact c _ _ _ ih (inside k) (hb k) (le_of_sub (of_eq (ha k) (one k).symm))
open Classical in
noncomputable instance : Min R := ⟨fun a b => if a ≤ b then a else b⟩
theorem min_eq_left {a b : R} (h : 0 ≤ b - a) : min a b = a := if_pos (le_of_sub h)
theorem min_eq_right {a b : R} (h : 0 ≤ a - b) : min a b = b := by
  rcases Classical.em (a ≤ b) with l | l
  · exact (if_pos l).trans (le_antisymm l (le_of_sub h))
  · exact if_neg l

/-!
How equations are checked. Nothing in this namespace is spoken of by a theorem: `algebra` writes both sides as polynomials, which Lean's
kernel compares by computing, and `positivity` takes sums, products and quotients apart. Both only put proofs together for the kernel.
-/
namespace Algebra
noncomputable section

/-- a - b, or low + x_v high, where low has only variables before v. Functions are written with recursors, which the kernel runs fast. -/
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

/-- With b for x_v; times powers of b, for x_v = 1/b; and the even and odd parts, for x_v² = b. -/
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

/-- Formulas. What is divided by, and what a vector is multiplied by, has a name. -/
inductive Vec | zero | var (i : Nat) | add (a b : Vec) | sub (a b : Vec) | mul (i : Nat) (a : Vec)
inductive Num | of (n : Nat) | var (i : Nat) | add (a b : Num) | sub (a b : Num) | mul (a b : Num) | neg (a : Num) | pow (a : Num) (n : Nat)
  | div (a : Num) (i : Nat) | inner (u v : Vec)
/-- What is known of a name: its value, its square, or that it is not 0. -/
inductive Rule | is (i : Nat) (a : Num) | root (i : Nat) (a : Num) | divides (i : Nat)

variable (s : Nat → R) (w : Nat → E)
def Vec.value : Vec → E := Vec.rec 0 (fun i => w (i % 64)) (fun _ _ a b => a + b) (fun _ _ a b => a - b) (fun i _ a => s i * a)
def Num.value : Num → R := Num.rec (fun n => OfNat.ofNat n) s (fun _ _ a b => a + b) (fun _ _ a b => a - b) (fun _ _ a b => a * b) (fun _ a => -a)
  (fun _ n a => a ^ n) (fun _ i a => a / s i) (fun u v => ⟪u.value s w, v.value s w⟫)
def Rule.holds : Rule → Prop := Rule.rec (fun i a => s i = a.value s w) (fun i a => s i * s i = a.value s w) (fun i => s i ≠ 0)
def AllHold : List Rule → Prop := List.rec True (fun one _ rest => one.holds s w ∧ rest)
/-- The variables of polynomials are names, their inverses, and products of two vectors. -/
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
/-- Whether a polynomial is 0 by the rules, of which later names come first. -/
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
/-- The numbers are a space themselves. -/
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

theorem by_products {a b : E} (h : ∀ c, ⟪a, c⟫ = ⟪b, c⟫) : a = b := definite a b (by rw [inner_sub, h]; grind)
theorem add_pos {a b : R} (ha : 0 ≤ a) (hb : 0 < b) : 0 < a + b := by grind
theorem even (a : R) : 0 ≤ a ^ 2 := of_eq (square_nonneg a) (by grind)
theorem sq_nonneg (a : E) : 0 ≤ sq a := inner_self a
theorem next_pos (n : Nat) : (0 : R) < (n + 1 : Nat) := cast_pos (Nat.succ_pos n)
theorem sqrt_pos {a : R} (h : 0 < a) : 0 < sqrt a := by
  obtain ⟨r, low, e⟩ := root_pos h; rwa [sqrt_eq (le_of_lt low) (by grind)]
theorem weaker {a : R} (h : 0 < a) : 0 ≤ a := le_of_lt h
theorem not_zero {a : R} (h : 0 < a) : a ≠ 0 := by grind
theorem squared {a b : R} (h : a ^ 2 = b) : a * a = b := by grind
theorem cast_of (n : Nat) : (n : R) = OfNat.ofNat n := (Semiring.ofNat_eq_natCast n).symm
theorem from_number {a b : R} (h : 0 ≤ a - b) (hb : 0 < b) : 0 < a := by grind
theorem cast_mul (m n : Nat) : ((m * n : Nat) : R) = m * n := Semiring.natCast_mul m n
theorem cast_add (m n : Nat) : ((m + n : Nat) : R) = m + n := Semiring.natCast_add m n

open Lean Meta Elab Tactic

/-- A hypothesis that says what a number is, or its square. -/
structure Equation where
  (number : Expr) (isRoot : Bool) (value proof : Expr)
/-- Proof that a number is at least 0, or above. -/
structure Sign where
  (isAbove : Bool) (proof : Expr)
/-- R and E with their instances, and the hypotheses on numbers. -/
structure Setting where
  (reals space : Array Expr)
  signs : Array (Expr × Sign) := #[]
  equations : Array Equation := #[]
  /-- How often a sign may still be shown by way of an equation. -/
  depth : Nat := 2
def made (name : Name) (args : Array Expr) : Expr := mkAppN (mkConst name) args
def Setting.use (S : Setting) (name : Name) (args : Array Expr) : Expr := made name (S.reals ++ args)
def Setting.weak (S : Setting) (a : Expr) (h : Sign) : Expr := if h.isAbove then S.use ``weaker #[a, h.proof] else h.proof
def Setting.without (S : Setting) (one : Equation) : Setting := { S with equations := S.equations.filter (·.proof != one.proof) }

def setting : MetaM Setting := do
  let some one := (← getLocalInstances).find? (·.className == ``Reals) | throwError "there are no numbers"
  let R := (← inferType one.fvar).appArg!
  let space ← match (← getLocalInstances).find? (·.className == ``Space) with
    | some other => pure #[(← inferType other.fvar).appArg!, other.fvar]
    | none => pure #[R, mkApp2 (mkConst ``numberLine) R one.fvar]
  let mut S : Setting := { reals := #[R, one.fvar], space }
  for known in ← getLCtx do
    if known.isImplementationDetail then continue
    let h := known.toExpr
    match (← instantiateMVars known.type).cleanupAnnotations.getAppFnArgs with
    | (``LT.lt, #[T, _, z, a]) => if T == R && z.nat? == some 0 && a.nat?.isNone then S := { S with signs := S.signs.push (a, ⟨true, h⟩) }
    | (``LE.le, #[T, _, z, a]) =>
      unless T == R && z.nat? == some 0 && a.nat?.isNone do continue
      S := { S with signs := #[(a, ⟨false, h⟩)] ++ S.signs }
      if let (``HSub.hSub, #[_, _, _, _, k, n]) := a.getAppFnArgs then
        if let some (m + 1) := n.nat? then S := { S with signs := S.signs.push (k, ⟨true, S.use ``from_number #[k, n, h, S.use ``num_pos #[mkRawNatLit m]]⟩) }
    | (``Eq, #[T, a, b]) =>
      let one : Equation := match a.getAppFnArgs with
        | (``HPow.hPow, #[_, _, _, _, r, n]) => if n.nat? == some 2 then ⟨r, true, b, S.use ``squared #[r, b, h]⟩ else ⟨a, false, b, h⟩
        | _ => ⟨a, false, b, h⟩
      if T == R then S := { S with equations := S.equations.push one }
    | _ => pure ()
  return S

/-- Potentials, V and W, count as arithmetic. -/
def isArithmetic (e : Expr) : Bool :=
  [``HAdd.hAdd, ``HSub.hSub, ``HMul.hMul, ``HDiv.hDiv, ``Neg.neg, ``OfNat.ofNat, ``Space.inner, ``sq, ``above, ``line].any e.isAppOf ||
  e.isAppOf ``HPow.hPow && e.appArg!.nat?.isSome || (e.getAppFn.constName? matches some (.str _ "V") | some (.str _ "W"))

/-- Whether two terms are the same, but for how a step is counted. -/
def same (a b : Expr) : MetaM Bool :=
  pure (a == b) <||> pure (a.isApp && a.getAppFn == b.getAppFn) <&&> withNewMCtxDepth (withReducibleAndInstances (isDefEq a b))

/-- The last one of some things that is about a number. -/
def about {α : Type} (all : Array α) (number : α → Expr) (e : Expr) : MetaM (Option α) :=
  if isArithmetic e then pure (all.findRev? (number · == e)) else all.findRevM? (same e <| number ·)

/-- A whole number as a real one, taken apart. -/
def Setting.cast? (S : Setting) (e : Expr) : Option Expr := do
  guard (e.isAppOf ``Nat.cast || e.isAppOf ``NatCast.natCast)
  if let some n := e.appArg!.nat? then return S.use ``cast_of #[mkRawNatLit n]
  match e.appArg!.getAppFnArgs with
  | (``HAdd.hAdd, #[_, _, _, _, m, n]) => S.use ``cast_add #[m, n]
  | (``HMul.hMul, #[_, _, _, _, m, n]) => S.use ``cast_mul #[m, n]
  | _ => none

/-- The value of a number where all that is free is drawn: a hint at what is a multiple of what. -/
partial def Setting.sample (S : Setting) (seed : UInt64) (e : Expr) : Rat :=
  if let some n := e.nat? then n else
  let cast (n : Expr) := if let some n := n.nat? then (n : Rat) else S.sample seed (.app e.appFn! n)
  match e.getAppFnArgs, S.equations.findRev? (fun one => one.number == e && !one.isRoot) with
  | (``HAdd.hAdd, #[_, _, _, _, a, b]), _ => S.sample seed a + S.sample seed b
  | (``HSub.hSub, #[_, _, _, _, a, b]), _ => S.sample seed a - S.sample seed b
  | (``HMul.hMul, #[_, _, _, _, a, b]), _ => S.sample seed a * S.sample seed b
  | (``HDiv.hDiv, #[_, _, _, _, a, b]), _ => S.sample seed a / S.sample seed b
  | (``Neg.neg, #[_, _, a]), _ => -S.sample seed a
  | _, some one => (S.without one).sample seed one.value
  | (name, args), _ =>
    if isArithmetic e && name == ``HPow.hPow then S.sample seed args[4]! ^ e.appArg!.nat?.get!
    else if (S.cast? e).isSome && e.appArg!.isAppOf ``HAdd.hAdd then cast e.appArg!.appFn!.appArg! + cast e.appArg!.appArg!
    else ((mixHash seed e.hash % 10007).toNat + 2 : Nat)

/-- Names with their numbers, vectors, rules with their proofs, and divisors whose sign is not seen. -/
structure Names where
  numbers : Array (Expr × Nat) := #[]
  vectors : Array Expr := #[]
  rules : Array (Nat × Expr × Option Expr) := #[]
  unsure : Array Expr := #[]
  /-- Letters come first, from 2048 on what a goal makes of them, then products of vectors, and from 8192 on what is made of these. -/
  tier : Nat := 0
abbrev Naming := StateRefT Names MetaM
def reach (tier : Nat) : Naming Unit := modify fun all => { all with tier := max all.tier tier }
instance : Inhabited Sign := ⟨false, default⟩

mutual
/-- The sign of a number: one that is known, or that of its parts, or that of a product which it is equal to. -/
partial def sign (S : Setting) (e : Expr) : OptionT MetaM Sign := do
  let e := e.consumeMData.headBeta
  match ← OptionT.lift (about S.signs (·.1) e) with
  | some (_, known) => if known.isAbove then pure known else signOfParts { S with depth := 0 } e <|> pure known
  | none => signOfParts S e <|> signOfProduct S e false <|> signOfProduct S e true
partial def signOfParts (S : Setting) (e : Expr) : OptionT MetaM Sign := do
  let two (a b : Expr) (above least : Name) : OptionT MetaM Sign := do
    let (p, q) := (← sign S a, ← sign S b)
    return if p.isAbove && q.isAbove then ⟨true, S.use above #[a, b, p.proof, q.proof]⟩ else ⟨false, S.use least #[a, b, S.weak a p, S.weak b q]⟩
  if let some n := e.nat? then return ⟨n > 0, S.use (if n > 0 then ``num_pos else ``num_nonneg) #[mkRawNatLit (n - 1)]⟩
  if let some one ← OptionT.lift (about (S.equations.filter (!·.isRoot)) (·.number) e) then
    if let some p ← optional (sign (S.without one) one.value) then
      return ⟨p.isAbove, S.use (if p.isAbove then ``of_eq_pos else ``of_eq) #[e, one.value, p.proof, one.proof]⟩
  match e.getAppFnArgs with
  | (``HAdd.hAdd, #[_, _, _, _, a, b]) =>
    let (p, q) := (← sign S a, ← sign S b)
    if p.isAbove then return ⟨true, S.use ``pos_add #[a, b, p.proof, S.weak b q]⟩
    return ⟨q.isAbove, S.use (if q.isAbove then ``add_pos else ``add_nonneg) #[a, b, p.proof, q.proof]⟩
  | (``HMul.hMul, #[_, _, _, _, a, b]) => two a b ``mul_pos ``mul_nonneg
  | (``HDiv.hDiv, #[_, _, _, _, a, b]) => two a b ``div_pos ``div_nonneg
  | (``HPow.hPow, #[_, _, _, _, a, n]) =>
    if let some p ← optional (sign S a) then return ⟨p.isAbove, S.use (if p.isAbove then ``pow_pos else ``pow_nonneg) #[a, p.proof, n]⟩
    guard (n.nat? == some 2)
    return ⟨false, S.use ``even #[a]⟩
  | (``Nat.cast, #[_, _, n]) | (``NatCast.natCast, #[_, _, n]) =>
    if let some (m + 1) := n.nat? then return ⟨true, S.use ``next_pos #[mkNatLit m]⟩
    if let some (m, more + 1) ← optional (isOffset? n) then return ⟨true, S.use ``next_pos #[mkNatAdd m (mkNatLit more)]⟩
    return ⟨false, S.use ``cast_nonneg #[n]⟩
  | (``sqrt, #[_, _, a]) =>
    if let some ⟨true, p⟩ ← optional (sign S a) then return ⟨true, S.use ``sqrt_pos #[a, p]⟩ else return ⟨false, S.use ``sqrt_nonneg #[a]⟩
  | (``abs, #[_, _, a]) => return ⟨false, S.use ``abs_nonneg #[a]⟩
  | (``norm, #[_, _, _, _, a]) => return ⟨false, S.use ``norm_nonneg (S.space.push a)⟩
  | (``sq, #[_, _, _, _, a]) => return ⟨false, S.use ``sq_nonneg (S.space.push a)⟩
  | _ => failure
/-- Of c a, c a b or c a / b, where the signs of a and b are known and c is a fraction. -/
partial def signOfProduct (S : Setting) (e : Expr) (mayVanish : Bool) : OptionT MetaM Sign := do
  guard (S.depth > 0 && (e.isAppOf ``HAdd.hAdd || e.isAppOf ``HSub.hSub))
  let S := { S with depth := S.depth - 1 }
  let one ← mkNumeral S.reals[0]! 1
  let known := (S.signs.map (fun (a, p) => (a, p.isAbove)) |>.push (one, true)).reverse.map fun (a, p) => (a, p, S.sample 1 a, S.sample 2 a)
  let (u, v) := (S.sample 1 e, S.sample 2 e)
  for (b, _, b1, b2) in known.filter (·.2.1) do
    let (times, over) := ((u * b2, v * b1), (u * b1, v * b2))
    for (a, isAbove, a1, a2) in known do
      unless isAbove || mayVanish do continue
      let isProduct := times.1 * a2 == times.2 * a1
      unless isProduct || over.1 * a2 == over.2 * a1 do continue
      let c := if isProduct then u / (a1 * b1) else u * b1 / a1
      unless c > 0 do continue
      let fraction ← mkAppM ``HDiv.hDiv #[← mkNumeral S.reals[0]! c.num.toNat, ← mkNumeral S.reals[0]! c.den]
      let product ← mkMul fraction (← mkAppM (if isProduct then ``HMul.hMul else ``HDiv.hDiv) #[a, b])
      let p ← sign S product
      let .ok proof ← equal S e product | failure
      return ⟨p.isAbove, S.use (if p.isAbove then ``of_eq_pos else ``of_eq) #[e, product, p.proof, proof]⟩
  failure

/-- The name of a number; a new one comes after those that its rule speaks of. -/
partial def named (S : Setting) (tier : Nat) (e : Expr) : Naming Nat := do
  let e := e.consumeMData.headBeta
  let isMade := isArithmetic e
  for (other, i) in (← get).numbers do
    if ← (if isMade then pure (e == other) else same e other) then reach (i / 2048 * 2048); return i
  let by' (isRoot : Bool) (h : Expr) : MetaM (Option Equation) := return some ⟨e, isRoot, (← inferType h).appArg!, h⟩
  let rule : Option Equation ←
    if isMade then by' false (← mkEqRefl e)
    else if let some one ← about S.equations (·.number) e then pure (some one)
    else if let some h := S.cast? e then by' false h
    else match e.getAppFnArgs with
      | (``norm, #[_, _, _, _, a]) => by' true (S.use ``norm_sq (S.space.push a))
      | (``abs, #[_, _, a]) => by' true (S.use ``abs_mul_self #[a])
      | (``sqrt, #[_, _, a]) => if let some p ← (sign S a).run then by' true (S.use ``sqrt_mul_self #[a, S.weak a p]) else pure none
      | _ => pure none
  let before ← modifyGet fun all => (all.tier, { all with tier := if isMade && e.nat?.isNone then tier else 0 })
  let value ← rule.mapM fun one => number (S.without one) (if isMade then tier else 0) one.value
  let i := (← get).tier + (← get).numbers.size
  modify fun all => { all with numbers := all.numbers.push (e, i) }
  reach before
  if let (some one, some b) := (rule, value) then
    modify fun all => { all with rules := all.rules.push (2 * i, made (if one.isRoot then ``Rule.root else ``Rule.is) #[mkRawNatLit i, b], one.proof) }
  return i
partial def number (S : Setting) (tier : Nat) (e : Expr) : Naming Expr := do
  let e := e.consumeMData.headBeta
  if let some n := e.nat? then return made ``Num.of #[mkRawNatLit n]
  unless isArithmetic e do return made ``Num.var #[mkRawNatLit (← named S tier e)]
  match e.getAppFnArgs with
  | (``HAdd.hAdd, #[_, _, _, _, a, b]) => return made ``Num.add #[← number S tier a, ← number S tier b]
  | (``HSub.hSub, #[_, _, _, _, a, b]) => return made ``Num.sub #[← number S tier a, ← number S tier b]
  | (``HMul.hMul, #[_, _, _, _, a, b]) => return made ``Num.mul #[← number S tier a, ← number S tier b]
  | (``Neg.neg, #[_, _, a]) => return made ``Num.neg #[← number S tier a]
  | (``HPow.hPow, #[_, _, _, _, a, n]) => return made ``Num.pow #[← number S tier a, mkRawNatLit n.nat?.get!]
  | (``HDiv.hDiv, #[_, _, _, _, a, b]) =>
    let (top, i) := (← number S tier a, ← named S tier b)
    unless (← get).rules.any (·.1 == 2 * i + 1) do
      let proof := if let some ⟨true, h⟩ := (← (sign S b).run) then some (S.use ``not_zero #[b, h]) else none
      modify fun all => { all with rules := all.rules.push (2 * i + 1, made ``Rule.divides #[mkRawNatLit i], proof)
                                   unsure := if proof.isSome then all.unsure else all.unsure.push b }
    return made ``Num.div #[top, mkRawNatLit i]
  | (``Space.inner, #[_, _, _, _, u, v]) => reach 8192; return made ``Num.inner #[← vector S u, ← vector S v]
  | _ => number S tier (← withTransparency .all (unfoldDefinition e))
partial def vector (S : Setting) (e : Expr) : Naming Expr := do
  let e := e.consumeMData.headBeta
  if e.nat? == some 0 then return mkConst ``Vec.zero
  match e.getAppFnArgs with
  | (``HAdd.hAdd, #[_, _, _, _, a, b]) => return made ``Vec.add #[← vector S a, ← vector S b]
  | (``HSub.hSub, #[_, _, _, _, a, b]) => return made ``Vec.sub #[← vector S a, ← vector S b]
  | (``HMul.hMul, #[_, _, _, _, c, a]) => return made ``Vec.mul #[mkRawNatLit (← named S 2048 c), ← vector S a]
  | _ =>
    if let some i ← (← get).vectors.findIdxM? (same e ·) then return made ``Vec.var #[mkRawNatLit i]
    modifyGet fun all => (made ``Vec.var #[mkRawNatLit all.vectors.size], { all with vectors := all.vectors.push e })

/-- Proof that two numbers are the same; or else the divisors that were not seen to be above 0. -/
partial def equal (S : Setting) (left right : Expr) : MetaM (Except (Array Expr) Expr) := do
  if left == right then return .ok (← mkEqRefl left)
  let ((a, b), all) ← (do return (← number S 2048 left, ← number S 2048 right) : Naming _).run {}
  let mut (rules, claimed, holds) := ([], mkConst ``True, mkConst ``trivial)
  for (_, rule, proof) in all.rules.qsort (·.1 < ·.1) do
    let some proof := proof | continue
    let type ← inferType proof
    (rules, claimed, holds) := (rule :: rules, mkAnd type claimed, made ``And.intro #[type, claimed, proof, holds])
  let list ← mkListLit (mkConst ``Rule) rules
  let test := made ``vanishes #[list, made ``minus #[made ``Num.poly #[a], made ``Num.poly #[b]]]
  let some passed ← observing? (withOptions (Elab.async.set · false) do mkAuxLemma [] (← mkEq test (toExpr true)) (← mkEqRefl (toExpr true)))
    | return .error all.unsure
  let table (type : Expr) (values : Array Expr) : MetaM Expr := do
    let padded := values.push (← mkNumeral type 0)
    return mkApp2 (mkConst ``among) type (← (RArray.ofArray padded (by simp [padded])).toExpr type id)
  let (s, w) := (← table S.reals[0]! (all.numbers.map (·.1)), ← table S.space[0]! all.vectors)
  return .ok (S.use ``sound (S.space ++ #[s, w, list, a, b, holds, mkConst passed]))
end

def target : TacticM Expr := return (← instantiateMVars (← getMainTarget)).cleanupAnnotations

/-- 0 ≤ a or 0 < a, for a made by + * / ^ of what is known to be so. -/
elab "positivity" : tactic => withMainContext do
  let (S, goal) := (← setting, ← target)
  let some p ← (sign S goal.appArg!).run | throwError "the sign is not seen: {goal}"
  unless (goal.isAppOf ``LE.le || goal.isAppOf ``LT.lt && p.isAbove) && goal.appFn!.appArg!.nat? == some 0 do throwError "that is not seen: {goal}"
  closeMainGoal `positivity (if goal.isAppOf ``LE.le then S.weak goal.appArg! p else p.proof)

/-- An equation between numbers or vectors. Of the hypotheses it uses what letters are, what they are roots of, and that divisors are above 0. -/
elab "algebra" : tactic => do
  let S ← withMainContext setting
  if (← target).eq?.any (·.1 != S.reals[0]!) then evalTactic (← `(tactic| refine by_products fun _ => ?_))
  withMainContext do
    let some (_, left, right) := (← target).eq? | throwError "that is no equation"
    match ← equal S left right with
    | .ok proof => closeMainGoal `algebra proof
    | .error unsure => throwError "the sides are not seen to be the same, nor these to be above 0: {unsure}\n⊢ {← target}"

/-- A formula with a variable in the place of a term, but not where a function is taken of it. -/
partial def outside (term e : Expr) : MetaM Expr := do
  if ← (if isArithmetic e then pure (e == term) else same e term) then return .bvar 0
  if e.nat?.isSome || !(isArithmetic e || e.isEq) then return e
  return mkAppN e.getAppFn (← e.getAppArgs.mapM (outside term))

/-- Puts in what terms are, one after the other: x_{k+1} is written out, and the gradient there stays what it is. -/
elab "unroll" "[" equations:term,* "]" : tactic => withMainContext do
  for one in equations.getElems do
    let h ← instantiateMVars (← elabTerm one none)
    let some (type, left, right) := (← instantiateMVars (← inferType h)).cleanupAnnotations.eq? | throwErrorAt one "that is no equation"
    let body ← outside left (← target)
    let proof ← mkCongrArg (.lam `a type body .default) h
    replaceMainGoal [← (← getMainGoal).replaceTargetEq (body.instantiate1 right) proof]
end Algebra

/-! What proofs use, shown with these tactics. -/
theorem two : (0 : R) ≤ 2 := by positivity
theorem sub_pos {a b : R} (h : a < b) : 0 < b - a := by grind
theorem lt_of_sub {a b : R} (h : 0 < b - a) : a < b := by grind
theorem Between.same {m L m' L' : R} {f : E → R} {g : E → E} (h : Between m L f g) (low : m = m') (high : L = L') : Between m' L' f g := low ▸ high ▸ h

/-- The interpolation inequality of Taylor, Hendrickx & Glineur (2017) follows from both parabolas at one point, z. -/
theorem interpolation_at {m L r fa fb fz : R} {a b ga gb z : E} (hL : 0 < L - m) (hr : r = 1 / (2 * (L - m))) (hz : z = a - (1 / (L - m)) * (ga - gb - m * (a - b)))
    (low : fb + ⟪gb, z - b⟫ + m / 2 * sq (z - b) ≤ fz) (high : fz ≤ fa + ⟪ga, z - a⟫ + L / 2 * sq (z - a)) : 0 ≤ above m r fa fb a b ga gb :=
  of_eq (add_nonneg (sub_nonneg low) (sub_nonneg high)) (by subst hz; algebra)
theorem Between.interpolation {m L r : R} {f : E → R} {g : E → E} (h : Between m L f g) (hL : 0 < L - m) (hr : r = 1 / (2 * (L - m))) (a b : E) :
    0 ≤ above m r (f a) (f b) a b (g a) (g b) := interpolation_at hL hr rfl (h.low _ _) (h.high _ _)
/-- Any minimizer will do for x*. -/
theorem Between.from_other {m L r : R} {f : E → R} {g : E → E} (h : Between m L f g) (pos : 0 < L) (hL : 0 < L - m) (hr : r = 1 / (2 * (L - m))) {x_star z : E}
    (least : ∀ y, f x_star ≤ f y) (e : f z = f x_star) (b : E) : 0 ≤ above m r (f x_star) (f b) z b 0 (g b) := by
  rw [← e] at least ⊢; rw [← h.stationary pos least]; exact h.interpolation hL hr z b
theorem from_star {m r fa fb : R} {a b ga gb : E} (star : ga = 0) (h : 0 ≤ above m r fa fb a b ga gb) : 0 ≤ above m r fa fb a b 0 gb := star ▸ h
theorem to_star {m r fa fb : R} {a b ga gb : E} (star : gb = 0) (h : 0 ≤ above m r fa fb a b ga gb) : 0 ≤ above m r fa fb a b ga 0 := star ▸ h

/-- How far the gradients of convex components turn between two points, in the mean. -/
theorem Chance.turn {M : Chance R Ω} {L : R} {F : Ω → E → R} {F' : Ω → E → E} {f : E → R} {f' : E → E} (b : ∀ i, Between 0 L (F i) (F' i)) (hL : 0 < L)
    (value : ∀ x, f x = M.mean (fun i => F i x)) (slope : ∀ x, Unbiased M (fun i => F' i x) (f' x)) (x y : E) :
    M.mean (fun i => sq (F' i x - F' i y)) ≤ 2 * L * (f x - f y - ⟪f' y, x - y⟫) := by
  have := M.mono (a := fun i => sq (F' i x - F' i y)) (b := fun i => 2 * L * (F i x - F i y - ⟪F' i y, x - y⟫)) (fun i =>
    le_of_sub (of_eq (mul_nonneg (a := 2 * L) (by positivity) ((b i).interpolation (of_eq_pos hL (by algebra)) rfl x y)) (by algebra)))
  rw [M.mul, M.sub, M.sub, slope y (x - y), ← value, ← value] at this; exact this
theorem Chance.turned (M : Chance R Ω) (u v : Ω → E) : M.mean (fun i => sq (u i - v i)) = M.mean (fun i => sq (v i - u i)) := by
  congr; funext i; identity
theorem Chance.turn_to_star {M : Chance R Ω} {L : R} {F : Ω → E → R} {F' : Ω → E → E} {f : E → R} {f' : E → E} (b : ∀ i, Between 0 L (F i) (F' i)) (hL : 0 < L)
    (value : ∀ x, f x = M.mean (fun i => F i x)) (slope : ∀ x, Unbiased M (fun i => F' i x) (f' x)) {x_star : E} (star : f' x_star = 0) (x : E) :
    M.mean (fun i => sq (F' i x - F' i x_star)) ≤ 2 * L * (f x - f x_star) := by
  have := Chance.turn b hL value slope x x_star
  rw [star, inner_zero] at this; clear b value slope; grind
theorem Chance.turn_from_star {M : Chance R Ω} {L : R} {F : Ω → E → R} {F' : Ω → E → E} {f : E → R} {f' : E → E} (b : ∀ i, Between 0 L (F i) (F' i)) (hL : 0 < L)
    (value : ∀ x, f x = M.mean (fun i => F i x)) (slope : ∀ x, Unbiased M (fun i => F' i x) (f' x)) (x_star x : E) :
    M.mean (fun i => sq (F' i x - F' i x_star)) ≤ 2 * L * (⟪f' x, x - x_star⟫ - (f x - f x_star)) := by
  rw [M.turned]; exact le_trans (Chance.turn b hL value slope x_star x) (le_of_eq (by algebra))
theorem Chance.vanishing (M : Chance R Ω) {u v : Ω → E} {c : R} (star : ∀ i, v i = 0) (h : M.mean (fun i => sq (u i - v i)) ≤ c) : M.mean (fun i => sq (u i)) ≤ c := by
  rwa [show (fun i => sq (u i - v i)) = fun i => sq (u i) by funext i; rw [star]; algebra] at h
theorem Unbiased.zero {M : Chance R Ω} {g : Ω → E} {m : E} (h : Unbiased M g m) (star : ∀ i, g i = 0) : m = 0 :=
  Algebra.by_products fun v => by rw [← h v]; simp only [star, M.const]
/-- The mean square is that of the mean, and the variance. -/
theorem Unbiased.variance {M : Chance R Ω} {g : Ω → E} {m : E} {c : R} (h : Unbiased M g m) (b : M.mean (fun ω => sq (g ω)) ≤ c) :
    M.mean (fun ω => sq (g ω - m)) ≤ c - sq m := by
  rw [show (fun ω => sq (g ω - m)) = fun ω => sq (g ω) - sq m - 2 * ⟪g ω - m, m⟫ by funext _; algebra, M.sub, M.sub, M.const, M.mul, h.noise]
  exact le_of_sub (of_eq (sub_nonneg b) (by algebra))

/-- From the mean over one draw to that over all so far. -/
theorem Chance.advance (M : Chance R Ω) (n : Nat) (v w : (Nat → Ω) → R) (h : ∀ ω, 0 ≤ v ω - M.mean (fun a => w (redraw ω n a))) : 0 ≤ M.expect n v - M.expect (n + 1) w := by
  have := M.expect_nonneg n _ h; rwa [M.expect_sub] at this
theorem Equal.advance (M : Chance R Ω) (n : Nat) (v w : (Nat → Ω) → R) (h : ∀ ω, 0 = v ω - M.mean (fun a => w (redraw ω n a))) : 0 = M.expect n v - M.expect (n + 1) w := by
  have := Equal.expect M n h; rwa [M.expect_sub] at this
theorem Chance.always (M : Chance R Ω) (n : Nat) {a : (Nat → Ω) → R} (h : ∀ ω, 0 ≤ a ω) : 0 ≤ M.expect n a := M.expect_nonneg n a h
theorem Chance.none (M : Chance R Ω) {a b : Ω → R} (ha : M.mean a = 0) (hb : M.mean b = 0) : M.mean (fun ω => a ω + b ω) = 0 := by rw [M.add, ha, hb]; algebra
theorem Equal.both (M : Chance R Ω) {a b : Ω → R} (ha : 0 = M.mean a) (hb : 0 = M.mean b) : 0 = M.mean (fun ω => a ω + b ω) := (M.none ha.symm hb.symm).symm
/-- Takes means over runs apart. -/
macro "linearity" : tactic => `(tactic| try simp only [Chance.expect_add, Chance.expect_sub, Chance.expect_mul, Chance.expect_const])

/-- n draws in each step, which know nothing of each other: ω k j is the j-th one of step k. -/
def Chance.several (M : Chance R Ω) (n : Nat) : Chance R (Nat → Ω) :=
  ⟨M.expect n, M.expect_add n, M.expect_mul n, M.expect_const n 1, M.expect_nonneg n, fun _ => M.any⟩
theorem redraw_other (ω : Nat → Ω) {n j : Nat} (a : Ω) (h : j < n) : redraw ω n a j = ω j := if_neg (by omega)
/-- What has the mean c over the i-th draw, whatever came before, has that over all. -/
theorem Chance.at_draw (M : Chance R Ω) {i n : Nat} {c : R} (φ : (Nat → Ω) → Ω → R) (hi : i < n) (known : ∀ ω l a, i ≤ l → φ (redraw ω l a) = φ ω) (h : ∀ ω, M.mean (φ ω) = c) :
    (M.several n).mean (fun ω => φ ω (ω i)) = c := by
  show M.expect n _ = c
  induction hi with
  | refl => simp only [Chance.expect, known _ i _ (Nat.le_refl i), redrawn, h, M.expect_const]
  | @step l hl ih => simp only [Chance.expect, known _ l _ (Nat.le_of_lt hl), redraw_other _ _ hl, M.const, ih]
theorem vectorTotal_redraw (g : Ω → E) (ω : Nat → Ω) (n : Nat) (a : Ω) :
    vectorTotal (fun j => g (redraw ω n a j)) (n + 1) = vectorTotal (fun j => g (ω j)) n + g a := by
  have same (m : Nat) (hm : m ≤ n) : vectorTotal (fun j => g (redraw ω n a j)) m = vectorTotal (fun j => g (ω j)) m := by
    induction m with
    | zero => rfl
    | succ m ih => rw [vectorTotal_succ, vectorTotal_succ, ih (by omega), redraw, if_neg (by omega)]
  rw [vectorTotal_succ, same n (Nat.le_refl n), redrawn]
/-- Variances add up, and sums of noise have the mean 0. -/
theorem Unbiased.sums {M : Chance R Ω} {g : Ω → E} {m : E} (h : Unbiased M g m) (c : R) (v : E) (n : Nat) :
    M.expect n (fun ω => c * sq (vectorTotal (fun j => g (ω j)) n - (n : R) * m) + ⟪vectorTotal (fun j => g (ω j)) n - (n : R) * m, v⟫) = c * n * M.mean (fun a => sq (g a - m)) := by
  induction n with
  | zero => show c * sq ((0 : E) - _) + ⟪(0 : E) - _, v⟫ = _; algebra
  | succ n ih =>
    have one (s : E) : M.mean (fun a => c * sq (s + g a - ((n + 1 : Nat) : R) * m) + ⟪s + g a - ((n + 1 : Nat) : R) * m, v⟫) =
        (c * sq (s - (n : R) * m) + ⟪s - (n : R) * m, v⟫) + c * M.mean (fun a => sq (g a - m)) := by
      refine Eq.trans (b := M.mean fun a => (c * sq (s - (n : R) * m) + ⟪s - (n : R) * m, v⟫) + c * sq (g a - m) + ⟪g a - m, (2 * c) * (s - (n : R) * m) + v⟫)
        (congrArg _ (funext fun a => by algebra)) ?_
      rw [M.add, h.noise, M.add, M.const, M.mul]; algebra
    simp only [Chance.expect, vectorTotal_redraw, one]
    rw [M.expect_add, ih, M.expect_const]; algebra
/-- The noise of a mean of n samples, times the root of n, has the mean 0, and the variance of one sample. -/
theorem Unbiased.batch_noise {M : Chance R Ω} {g : Ω → E} {m : E} (h : Unbiased M g m) {n : Nat} (hn : (0 : R) < n) (r : R) (v : E) :
    (M.several n).mean (fun ω => ⟪r * (average (fun j => g (ω j)) n - m), v⟫) = 0 :=
  Eq.trans (congrArg (M.expect n) (funext fun _ => by unfold average; algebra)) ((h.sums 0 ((r / (n : R)) * v) n).trans (by algebra))
theorem Unbiased.batch {M : Chance R Ω} {g : Ω → E} {m : E} (h : Unbiased M g m) {n : Nat} (hn : (0 : R) < n) {r : R} (e : (n : R) = r ^ 2) :
    (M.several n).mean (fun ω => sq (r * (average (fun j => g (ω j)) n - m))) = M.mean (fun a => sq (g a - m)) :=
  Eq.trans (congrArg (M.expect n) (funext fun _ => by unfold average; algebra)) ((h.sums (1 / n) 0 n).trans (by algebra))

/-- Where letters lie. -/
theorem cast_le {a b : Nat} (h : a ≤ b) : (0 : R) ≤ b - a := by
  obtain ⟨c, rfl⟩ := Nat.exists_eq_add_of_le h; exact of_eq (cast_nonneg c) (by algebra)
theorem cast_low (a : Nat) {n : Nat} (h : a ≤ n) : (OfNat.ofNat a : R) ≤ n := Algebra.cast_of (R := R) a ▸ le_of_sub (cast_le h)
theorem cast_high (a : Nat) {n : Nat} (h : n ≤ a) : (n : R) ≤ OfNat.ofNat a := Algebra.cast_of (R := R) a ▸ le_of_sub (cast_le h)
theorem root_of {a : R} (h : 0 ≤ a) : ∃ r : R, 0 ≤ r ∧ r ^ 2 = a := (root_nonneg h).imp fun _ e => ⟨e.1, e.2.symm⟩
theorem root_above {a : R} (h : 0 < a) : ∃ r : R, 0 < r ∧ r ^ 2 = a := (root_pos h).imp fun _ e => ⟨e.1, e.2.symm⟩
theorem from_end {lo a : R} (h : lo ≤ a) : ∃ u, 0 ≤ u ∧ a = lo + u := ⟨a - lo, sub_nonneg h, by algebra⟩
theorem beyond {lo a : R} (pos : 0 < lo) (h : lo ≤ a) : ∃ u, 0 < u ∧ 0 ≤ 1 - u ∧ a = lo / u :=
  have a0 : 0 < a := lt_of_lt_of_le pos h
  ⟨lo / a, by positivity, of_eq (div_nonneg (sub_nonneg h) (le_of_lt a0)) (by algebra), by algebra⟩
theorem moved_over {a b c : E} (h : a + b = c) : a = c - b := by subst h; algebra
theorem twice_pow (a : R) (n : Nat) : a ^ (2 * n) = a ^ n * a ^ n := by rw [power_mul, square_pow]

/-- The induction for steps up to n only. -/
theorem induction_upto {V : Nat → R} {rate S : R} (hr : 0 ≤ rate) (start : 0 ≤ S - V 0) (n : Nat) (step : ∀ k, k < n → 0 ≤ rate * V k - V (k + 1)) : 0 ≤ rate ^ n * S - V n := by
  induction n with
  | zero => rw [Semiring.pow_zero]; exact of_eq start (by algebra)
  | succ n ih => exact of_eq (add_nonneg (mul_nonneg hr (ih fun k h => step k (by omega))) (step n (by omega))) (by rw [Semiring.pow_succ]; algebra)
theorem exists_least (a : Nat → R) (n : Nat) : ∃ j, j ≤ n ∧ ∀ i, i ≤ n → a j ≤ a i := by
  induction n with
  | zero => exact ⟨0, Nat.le_refl 0, fun i h => by rw [Nat.le_zero.mp h]; exact le_refl _⟩
  | succ n ih =>
    obtain ⟨j, hj, least⟩ := ih
    rcases le_total (a := a j) (b := a (n + 1)) with c | c
    · exact ⟨j, by omega, fun i h => (Nat.le_succ_iff.mp h).elim (least i) (· ▸ c)⟩
    · exact ⟨n + 1, Nat.le_refl _, fun i h => (Nat.le_succ_iff.mp h).elim (fun l => le_trans c (least i l)) (· ▸ le_refl _)⟩

/-- The weights t_k that accelerated methods go by. -/
noncomputable def weight : Nat → R
  | 0 => 0
  | k + 1 => (1 + sqrt (1 + 4 * weight k ^ 2)) / 2
noncomputable def weightRoot (k : Nat) : R := sqrt (1 + 4 * weight k ^ 2)
theorem weight_next (k : Nat) : (weight (k + 1) : R) = (1 + weightRoot k) / 2 := rfl
theorem weightRoot_pos (k : Nat) : (0 : R) < weightRoot k := by unfold weightRoot; positivity
theorem weightRoot_squared (k : Nat) : (weightRoot k : R) ^ 2 = 1 + 4 * weight k ^ 2 := by unfold weightRoot; algebra
theorem weight_pos (k : Nat) : (0 : R) < weight (k + 1) := by have := weightRoot_pos (R := R) k; rw [weight_next]; positivity
theorem weight_one : (weight 1 : R) = 1 := by
  show (1 + sqrt (1 + 4 * (0 : R) ^ 2)) / 2 = 1; rw [sqrt_eq (r := 1) (by positivity) (by algebra)]; algebra
theorem weight_grows (k : Nat) : (0 : R) ≤ weight (k + 1) - (((k + 1 : Nat) : R) + 1) / 2 := by
  induction k with
  | zero => exact of_eq (le_refl 0) (by have := weight_one (R := R); algebra)
  | succ k ih =>
    have square := weightRoot_squared (R := R) (k + 1)
    have more : 2 * weight (k + 1) ≤ (weightRoot (k + 1) : R) :=
      le_of_squares (le_of_lt (weightRoot_pos _)) (le_of_sub (of_eq (b := 1) (by positivity) (by algebra)))
    exact of_eq (add_nonneg ih (div_nonneg (sub_nonneg more) two)) (by rw [weight_next (k + 1)]; algebra)
theorem weights_are {t : Nat → R} (start : t 0 = 1) (step : ∀ k, t (k + 1) = (1 + sqrt (1 + 4 * t k ^ 2)) / 2) (k : Nat) : t k = (1 + weightRoot k) / 2 := by
  induction k with
  | zero => exact start.trans weight_one.symm
  | succ k ih => rw [step, ih]; rfl

/-- The proximal step of a smooth function is one against the gradient at its end. -/
theorem Prox.gradient {eta m L : R} {f : E → R} {g : E → E} {z x : E} (p : Prox eta f z x) (h : Between m L f g) (pos : 0 < eta) : x = z - eta * g x := by
  obtain ⟨d, hd⟩ : ∃ d, d = x - (z - eta * g x) := ⟨_, rfl⟩
  have := limit (a := -sq d) (b := (eta * L + 1) / 2 * sq d) fun t _ _ =>
    of_eq (mul_nonneg (le_of_lt pos) (add_nonneg (sub_nonneg (p (x - t * d))) (sub_nonneg (h.along x d t)))) (by unroll [hd]; algebra)
  exact definite _ _ (hd ▸ le_antisymm (le_of_sub (of_eq this (by algebra))) (inner_self d))
theorem Prox.isotropic {eta h : R} {f : E → R} {z x x_star : E} (p : Prox eta f z x) (e : ∀ y, f y = f x_star + h / 2 * sq (y - x_star)) (pos : 0 < eta) (h0 : 0 < h) :
    x = z - (eta * h / (1 + eta * h)) * (z - x_star) := by
  have both (a b : E) : f b = f a + ⟪h * (a - x_star), b - a⟫ + h / 2 * sq (b - a) := by rw [e a, e b]; algebra
  have step := p.gradient (g := fun a => h * (a - x_star)) ⟨fun a b => le_of_eq (both a b).symm, fun a b => le_of_eq (both a b)⟩ pos
  have from_x : z = x + eta * (h * (x - x_star)) := Eq.trans (b := z - eta * (h * (x - x_star)) + eta * (h * (x - x_star))) (by algebra) (by rw [← step])
  unroll [from_x]; algebra

/-- Along a line f has the slope that its gradient says. -/
theorem Gradient.slope {f : E → R} {g : E → E} (hg : Gradient f g) (x v : E) {ε : R} (hε : 0 < ε) :
    ∃ δ, 0 < δ ∧ ∀ q : R, 0 ≤ q → q ≤ δ → f (x + q * v) ≤ f x + q * ⟪g x, v⟫ + ε * q ∧ f x + q * ⟪g x, v⟫ - ε * q ≤ f (x + q * v) := by
  obtain ⟨δ, hδ, near⟩ := hg x (ε / (1 + sq v)) (by positivity)
  refine ⟨δ / (1 + sq v), by positivity, fun q q0 q1 => ?_⟩
  have room := sub_nonneg (mul_le_of_le_div (by positivity) q1)
  have := near (x + q * v) (le_of_sub (of_eq (b := (δ - q * (1 + sq v)) * (δ + q * (1 + sq v)) + q ^ 2 * (1 + sq v + sq v ^ 2)) (by positivity) (by algebra)))
  have size := abs_le (a := f (x + q * v) - f x - q * ⟪g x, v⟫) (b := ε * q) (by positivity)
    (le_of_sub (of_eq (add_nonneg (sub_nonneg this) (b := (ε * q / (1 + sq v)) ^ 2 * (1 + sq v + sq v ^ 2)) (by positivity)) (by algebra)))
  exact ⟨le_of_sub (of_eq (sub_nonneg size.1) (by algebra)), le_of_sub (of_eq (sub_nonneg size.2) (by algebra))⟩
/-- And so it is continuous there. -/
theorem Gradient.continuous {f : E → R} {g : E → E} (hg : Gradient f g) (x v : E) {ε : R} (hε : 0 < ε) :
    ∃ δ, 0 < δ ∧ ∀ q : R, 0 ≤ q → q ≤ δ → f (x + q * v) < f x + ε ∧ f x - ε < f (x + q * v) := by
  obtain ⟨δ, hδ, near⟩ := hg.slope x v (ε := 1) (by positivity)
  have size : 0 < abs ⟪g x, v⟫ + 1 := by positivity
  obtain ⟨r, r0, r1, r2⟩ := smaller hδ (b := ε / 2 / (abs ⟪g x, v⟫ + 1)) (by positivity)
  refine ⟨r, r0, fun q q0 q1 => ?_⟩
  have a := near q q0 (le_trans q1 r1)
  have b := mul_le_of_le_div size (le_trans q1 r2)
  have c := mul_nonneg q0 (sub_nonneg (show _ ≤ abs ⟪g x, v⟫ from le_max_left _ _))
  have d := mul_nonneg q0 (sub_nonneg (show _ ≤ abs ⟪g x, v⟫ from le_max_right _ _))
  clear near r2 hg; grind
/-- g is L-Lipschitz on every segment on which f is at most c. -/
def LipschitzBelow (L c : R) (f : E → R) (g : E → E) : Prop :=
  ∀ x y, (∀ t : R, 0 ≤ t → t ≤ 1 → f (x + t * (y - x)) ≤ c) → sq (g y - g x) ≤ L * L * sq (y - x)
/-- A gradient step that is shorter than 2/L never leaves that set, and so it goes down as for any smooth function. -/
theorem LipschitzBelow.descent {L c s : R} {f : E → R} {g : E → E} (h : LipschitzBelow L c f g) (hg : Gradient f g) (hL : 0 < L) {x : E} (level : f x ≤ c)
    (s0 : 0 ≤ s) (s1 : 0 < 2 - s * L) : f (x - s * g x) ≤ f x - s * (1 - L * s / 2) * sq (g x) := by
  have gain (T : R) (T0 : 0 ≤ T) (low : ∀ u, 0 ≤ u → u ≤ T → f (x - u * g x) ≤ f x) : f (x - T * g x) ≤ f x - T * (1 - L * T / 2) * sq (g x) := by
    have := hg.parabola (σ := 1) (le_of_lt hL) (.inl rfl) x ((-T) * g x) fun t t0 t1 => h _ _ fun u u0 u1 => by
      rw [show x + u * (x + t * ((-T) * g x) - x) = x - (u * t * T) * g x by algebra]
      exact le_trans (low _ (by positivity) (le_of_sub (of_eq (mul_nonneg T0 (add_nonneg (sub_nonneg u1) (mul_nonneg u0 (sub_nonneg t1)))) (by algebra)))) level
    rw [show x + (-T) * g x = x - T * g x by algebra] at this
    exact le_of_sub (of_eq (sub_nonneg this) (by algebra))
  have stay : x - (0 : R) * g x = x := by algebra
  refine gain s s0 ?_
  rcases Classical.em (sq (g x) = 0) with flat | steep
  · intro u _ _; rw [smul_of_sq flat u 0, stay]; exact le_refl _
  replace steep : 0 < sq (g x) := lt_of_le_of_ne (inner_self _) (Ne.symm steep)
  have begins (u : R) (a : 0 ≤ u) (b : u ≤ 0) : f (x - u * g x) ≤ f x := by rw [le_antisymm b a, stay]; exact le_refl _
  obtain ⟨T, upper, least⟩ := Reals.complete (fun t : R => t ≤ s ∧ ∀ u, 0 ≤ u → u ≤ t → f (x - u * g x) ≤ f x) ⟨0, s0, begins⟩ ⟨s, fun _ a => a.1⟩
  have T0 : 0 ≤ T := upper 0 ⟨s0, begins⟩
  have Ts : T ≤ s := least s fun _ a => a.1
  have before (u : R) (a : 0 ≤ u) (b : u < T) : f (x - u * g x) ≤ f x := Classical.byContradiction fun no =>
    not_le_of_gt b (least u fun t ht => (le_total (a := t) (b := u)).elim id fun l => (no (ht.2 u a l)).elim)
  have upto (u : R) (a : 0 ≤ u) (b : u ≤ T) : f (x - u * g x) ≤ f x := Classical.byContradiction fun no => by
    have u0 : 0 < u := not_le.mp fun l => no (begins u a l)
    obtain ⟨δ, hδ, near⟩ := hg.continuous (x - u * g x) (g x) (sub_pos (not_le.mp no))
    obtain ⟨q, q0, q1, q2⟩ := smaller hδ u0
    have a := (near q (le_of_lt q0) q1).2
    rw [show x - u * g x + q * g x = x - (u - q) * g x by algebra] at a
    have b := before (u - q) (sub_nonneg q2) (lt_of_sub (of_eq_pos (pos_add q0 (sub_nonneg b)) (by algebra)))
    exact not_le_of_gt a (le_trans b (le_of_eq (by algebra)))
  obtain ⟨δ, hδ, further⟩ : ∃ δ, 0 < δ ∧ ∀ q : R, 0 ≤ q → q ≤ δ → f (x - T * g x + q * ((-1 : R) * g x)) ≤ f x := by
    rcases Classical.em (0 = T) with e | e
    · obtain ⟨δ, hδ, near⟩ := hg.slope x ((-1 : R) * g x) steep
      exact ⟨δ, hδ, fun q a b => by rw [← e, stay]; exact le_trans (near q a b).1 (le_of_eq (by algebra))⟩
    · have T0 := lt_of_le_of_ne T0 e
      have short := sub_nonneg Ts
      obtain ⟨δ, hδ, near⟩ := hg.continuous (x - T * g x) ((-1 : R) * g x) (ε := T * ((2 - s * L + (s - T) * L) / 2) * sq (g x)) (by positivity)
      exact ⟨δ, hδ, fun q a b => le_trans (le_of_lt (near q a b).1) (le_of_sub (of_eq (sub_nonneg (gain T (le_of_lt T0) upto)) (by algebra)))⟩
  refine fun u a b => upto u a (le_trans b (Classical.byContradiction fun no => ?_))
  obtain ⟨q, q0, q1, q2⟩ := smaller hδ (sub_pos (not_le.mp no))
  have := upper (T + q) ⟨le_of_sub (of_eq (sub_nonneg q2) (by algebra)), fun u a b => (le_total (a := u) (b := T)).elim (upto u a) fun l => by
    have := further (u - T) (sub_nonneg l) (le_trans (le_of_sub (of_eq (sub_nonneg b) (by algebra))) q1)
    rwa [show x - T * g x + (u - T) * ((-1 : R) * g x) = x - u * g x by algebra] at this⟩
  exact not_le_of_gt (lt_of_sub (of_eq_pos q0 (by algebra))) this
theorem LipschitzBelow.descends {L eta : R} {f : E → R} {g : E → E} {x : Nat → E} (h : LipschitzBelow L (f (x 0)) f g) (hg : Gradient f g) (hL : 0 < L)
    (method : ∀ k, x (k + 1) = x k - eta * g (x k)) (low : 0 ≤ eta) (high : 0 < 2 - eta * L) (k : Nat) :
    f (x k) ≤ f (x 0) ∧ f (x (k + 1)) ≤ f (x k) - eta * (1 - L * eta / 2) * sq (g (x k)) := by
  induction k with
  | zero => exact ⟨le_refl _, method 0 ▸ h.descent hg hL (le_refl _) low high⟩
  | succ k ih =>
    have level : f (x (k + 1)) ≤ f (x 0) :=
      le_trans (le_trans ih.2 (le_of_sub (of_eq (b := eta * (2 - eta * L) / 2 * sq (g (x k))) (by positivity) (by algebra)))) ih.1
    exact ⟨level, method (k + 1) ▸ h.descent hg hL level low high⟩
theorem LipschitzBelow.below {L c r f_star : R} {f : E → R} {g : E → E} (h : LipschitzBelow L c f g) (hg : Gradient f g) (hL : 0 < L) (hr : r = 1 / (2 * L))
    (least : ∀ y, f_star ≤ f y) {x : E} (level : f x ≤ c) : 0 ≤ f x - f_star - r * sq (g x) :=
  of_eq (sub_nonneg (le_trans (least _) (h.descent (s := 1 / L) hg hL level (by positivity) (of_eq_pos (b := 1) (by positivity) (by algebra))))) (by algebra)

/-- Cauchy sequences converge, as they do in every space of finite dimension. -/
def Complete (E : Type) [Space R E] : Prop := ∀ v : Nat → E, (∀ ε : R, 0 < ε → ∃ n, ∀ i j, n ≤ i → n ≤ j → sq (v i - v j) ≤ ε) →
  ∃ z, ∀ ε : R, 0 < ε → ∃ n, ∀ i, n ≤ i → sq (v i - z) ≤ ε
theorem nonneg_of_near {a c : R} (hc : 0 < c) (h : ∀ ε, 0 < ε → 0 ≤ a + c * ε) : 0 ≤ a := Classical.byContradiction fun no => by
  have low := sub_pos (not_le.mp no)
  exact no (of_eq (mul_nonneg two (h ((0 - a) / c / 2) (by positivity))) (by algebra))
/-- What is nowhere negative and loses a share at each step tends to 0. -/
theorem fades {a : Nat → R} {c : R} (hc : 0 < c) (pos : ∀ n, 0 ≤ a n) (step : ∀ n, 0 ≤ a n - c * a n - a (n + 1)) {ε : R} (hε : 0 < ε) : ∃ n, ∀ i, n ≤ i → a i ≤ ε := by
  have falls (n i : Nat) (h : n ≤ i) : a i ≤ a n := by
    induction h with
    | refl => exact le_refl _
    | @step i _ ih => exact le_trans (b := a i) (le_of_sub (of_eq (a := a i - a (i + 1)) (add_nonneg (step i) (mul_nonneg (le_of_lt hc) (pos i))) (by algebra))) ih
  refine Classical.byContradiction fun no => ?_
  have large (n : Nat) : ε ≤ a n := (le_total (a := ε) (b := a n)).elim id fun l => (no ⟨n, fun i h => le_trans (falls n i h) l⟩).elim
  obtain ⟨T, upper, least⟩ := Reals.complete (fun t : R => ∃ n, t = 0 - a n) ⟨_, 0, rfl⟩ ⟨0, fun t ⟨n, e⟩ => le_of_sub (of_eq (pos n) (by algebra))⟩
  have := least (T - c * ε) fun t ⟨n, e⟩ => le_of_sub (of_eq
    (add_nonneg (add_nonneg (sub_nonneg (upper _ ⟨n + 1, rfl⟩)) (step n)) (mul_nonneg (le_of_lt hc) (sub_nonneg (large n)))) (by algebra))
  exact not_le_of_gt (lt_of_sub (of_eq_pos (mul_pos hc hε) (by algebra))) this
/-- At right angles to all that H sends to 0 its curvature is at least m, if H² ≥ m H: short steps lead from there to 0, by sums of values of H. -/
theorem curved {H : E → E} {m L : R} (complete : Complete E) (symmetric : ∀ u v, ⟪H u, v⟫ = ⟪H v, u⟫) (hm : 0 < m) (hL : 0 < L) (low : ∀ u, 0 ≤ ⟪H u, u⟫)
    (high : ∀ u : E, 0 ≤ L * sq u - ⟪H u, u⟫) (pl : ∀ u : E, 0 ≤ sq (H u) - m * ⟪H u, u⟫) {v : E} (across : ∀ z, H z = 0 → ⟪v, z⟫ = 0) : 0 ≤ ⟪H v, v⟫ - m * sq v := by
  have linear (a b : E) (s : R) : H (a - s * b) = H a - s * H b := Algebra.by_products fun c => by
    rw [symmetric, inner_sub, smul_left, symmetric a, symmetric b]; algebra
  have apart (a b : E) : H (a - b) = H a - H b := by have := linear a b 1; rwa [one_smul', one_smul'] at this
  have spread (a b : E) : 0 ≤ 2 * ⟪H a, a⟫ + 2 * ⟪H b, b⟫ - ⟪H (a - b), a - b⟫ := of_eq (low (a - (-1 : R) * b)) (by rw [linear, apart]; algebra)
  have onValues (u : E) : 0 ≤ ⟪H (H u), H u⟫ - m * sq (H u) :=
    of_eq (add_nonneg (add_nonneg (low (H u - m * u)) (mul_nonneg (le_of_lt hm) (pl u))) (le_of_eq (mul_zero m (Equal.sub (symmetric u (H u)))))) (by rw [linear]; algebra)
  obtain ⟨u, next⟩ : ∃ u : Nat → E, ∀ n, u (n + 1) = u n - (-1 / L) * (v - H (u n)) := ⟨Nat.rec 0 fun _ a => a - (-1 / L) * (v - H a), fun _ => rfl⟩
  obtain ⟨w, hw⟩ : ∃ w : Nat → E, ∀ n, w n = v - H (u n) := ⟨_, fun _ => rfl⟩
  have small {ε : R} := fades (a := fun n => ⟪H (w n), w n⟫) (c := m / L) (ε := ε) (by positivity) (fun n => low _) fun n => by
    rw [show w (n + 1) = w n - (1 / L) * H (w n) by rw [hw (n + 1), next, linear, ← hw n]; unroll [hw n]; algebra, linear]
    exact of_eq (div_nonneg (add_nonneg (add_nonneg (pl (w n)) (div_nonneg (high (H (w n))) (le_of_lt hL))) (le_of_eq (Equal.sub (symmetric (w n) (H (w n))))))
      (le_of_lt hL)) (by algebra)
  obtain ⟨z, near⟩ := complete w fun ε hε => (small (ε := m * ε / 4) (by positivity)).imp fun n h i j hi hj => by
    have a := onValues (u j - u i)
    rw [show H (u j - u i) = w i - w j by rw [hw, hw, apart]; algebra] at a
    exact le_of_sub (of_eq (div_nonneg (add_nonneg (add_nonneg a (spread (w i) (w j)))
      (mul_nonneg two (add_nonneg (sub_nonneg (h i hi)) (sub_nonneg (h j hj))))) (le_of_lt hm)) (by algebra))
  have both (ε : R) (hε : 0 < ε) : ∃ n, 0 ≤ ε - ⟪H (w n), w n⟫ ∧ 0 ≤ ε - sq (w n - z) :=
    have ⟨⟨i, a⟩, ⟨j, b⟩⟩ := And.intro (small hε) (near ε hε)
    ⟨i + j, sub_nonneg (a _ (by omega)), sub_nonneg (b _ (by omega))⟩
  have level : 0 ≤ 0 - ⟪H z, z⟫ := nonneg_of_near (c := 2 + 2 * L) (by positivity) fun ε hε => by
    obtain ⟨n, a, b⟩ := both ε hε
    have c := spread (w n) (w n - z)
    rw [show w n - (w n - z) = z by algebra] at c
    exact of_eq (add_nonneg c (mul_nonneg two (add_nonneg (add_nonneg a (high (w n - z))) (mul_nonneg (le_of_lt hL) b)))) (by algebra)
  have flat : H z = 0 := definite _ _ (le_antisymm (le_of_sub (of_eq (add_nonneg (add_nonneg (mul_nonneg (le_of_lt hL) (add_nonneg (low (z - (1 / L) * H z)) level))
    (div_nonneg (high (H z)) (le_of_lt hL))) (le_of_eq (Equal.sub (symmetric z (H z))))) (by rw [linear]; algebra))) (inner_self _))
  refine limit (b := ⟪H v, v⟫ + m * sq v) fun t t0 _ => nonneg_of_near (c := 1 + t + m) (by positivity) fun ε hε => ?_
  obtain ⟨n, a, b⟩ := both ε hε
  have right : 0 = ⟪w n, z⟫ := by rw [hw, inner_sub, across z flat, symmetric, flat]; algebra
  have short : 0 ≤ ε - sq (w n) := of_eq (add_nonneg (add_nonneg b (inner_self z)) (le_of_eq (mul_zero (-2) right))) (by algebra)
  have c := onValues (u n)
  rw [show H (u n) = v - w n by rw [hw]; algebra, apart] at c
  have d := add_nonneg (low (w n - (-t) * v)) (mul_nonneg (le_of_lt hm) (inner_self (w n - t * v)))
  rw [linear] at d
  exact of_eq (add_nonneg (add_nonneg (add_nonneg (mul_nonneg (le_of_lt t0) c) d) (mul_nonneg (a := 1 + t) (by positivity) a))
    (add_nonneg (mul_nonneg (le_of_lt hm) short) (b := t * m * sq (w n)) (by positivity))) (by algebra)

/-- The way from x* to y is at right angles to that to any other point where the gradient vanishes. -/
def Across (g : E → E) (x_star y : E) : Prop := ∀ z, g z = 0 → ⟪y - x_star, z - x_star⟫ = 0
/-- A convex quadratic with the PL inequality is strongly convex across its minimizers, and gradient steps from x_0 stay there. -/
theorem least_squares {m L r eta : R} {f : E → R} {g : E → E} {x_star : E} {x : Nat → E} (complete : Complete E) (h : Between 0 L f g) (hm : 0 < m) (hL : 0 < L)
    (wide : 0 < L - m) (hr : r = 1 / (2 * (L - m))) (quadratic : ∀ a b, f b - f a = ⟪g a + g b, b - a⟫ / 2) (least : ∀ y, f x_star ≤ f y)
    (pl : ∀ y, f y - f x_star ≤ sq (g y) / (2 * m)) (nearest : ∀ z, f z = f x_star → sq (x 0 - x_star) ≤ sq (x 0 - z)) (method : ∀ k, x (k + 1) = x k - eta * g (x k)) :
    (∀ k, Across g x_star (x k)) ∧ Across g x_star x_star ∧ ∀ a b, Across g x_star a → Across g x_star b → 0 ≤ above m r (f a) (f b) a b (g a) (g b) := by
  have star := h.stationary hL least
  have value (y : E) : f y = f x_star + ⟪g y, y - x_star⟫ / 2 := Equal.of_sub (Equal.of_eq (Equal.sub (quadratic x_star y)) (by rw [star]; algebra))
  have symmetric (a b : E) : ⟪g a, b - x_star⟫ = ⟪g b, a - x_star⟫ :=
    Equal.of_sub (Equal.of_eq (mul_zero (-2) (Equal.sub (quadratic a b))) (by rw [value a, value b]; algebra))
  have slopes (a z : E) (flat : g z = 0) : 0 = ⟪g a, z - x_star⟫ := by rw [symmetric, flat, inner_zero]
  have shift (u : E) : x_star + u - x_star = u := by algebra
  have values (u : E) : f (x_star + u) = f x_star + ⟪g (x_star + u), u⟫ / 2 := by rw [value, shift]
  refine ⟨fun k z flat => ?_, fun z _ => by algebra, fun a b ha hb => ?_⟩
  · induction k with
    | zero =>
      have all (t : R) : 0 ≤ t * (-2 * ⟪x 0 - x_star, z - x_star⟫) + t * t * sq (z - x_star) := of_eq (sub_nonneg (nearest (x_star + t * (z - x_star)) (by
        rw [values, smul_right, ← slopes _ z flat]; algebra))) (by algebra)
      have a := limit fun t _ _ => all t
      have b := limit (a := 2 * ⟪x 0 - x_star, z - x_star⟫) (b := sq (z - x_star)) fun t _ _ => of_eq (all (-t)) (by algebra)
      exact le_antisymm (le_of_sub (of_eq (div_nonneg a two) (by algebra))) (of_eq (div_nonneg b two) (by algebra))
    | succ k ih => exact (Equal.of_eq (Equal.add ih.symm (mul_zero (-eta) (slopes (x k) z flat))) (by rw [method]; algebra)).symm
  obtain ⟨y, hy⟩ : ∃ y, y = a - (1 / (L - m)) * (g a - g b - m * (a - b)) := ⟨_, rfl⟩
  have bowl := curved (H := fun u => g (x_star + u)) (v := y - b) complete (fun u v => by have := symmetric (x_star + u) (x_star + v); rwa [shift, shift] at this) hm hL
    (fun u => of_eq (mul_nonneg two (sub_nonneg (least (x_star + u)))) (by rw [values]; algebra))
    (fun u => of_eq (mul_nonneg two (sub_nonneg (h.high x_star (x_star + u)))) (by rw [values, star]; algebra))
    (fun u => of_eq (mul_nonneg (a := 2 * m) (by positivity) (sub_nonneg (pl (x_star + u)))) (by rw [values]; algebra))
    (fun z flat => (Equal.of_eq (Equal.add (mul_zero (L / (L - m)) (Equal.add (ha _ flat).symm (mul_zero (-1) (hb _ flat).symm)))
      (mul_zero (1 / (L - m)) (Equal.add (slopes b _ flat) (mul_zero (-1) (slopes a _ flat))))) (by unroll [hy]; algebra)).symm)
  have turn := Equal.add (Equal.sub (symmetric (x_star + (y - b)) y)) (Equal.sub (symmetric b (x_star + (y - b))))
  exact interpolation_at wide hr hy (le_of_sub (of_eq (div_nonneg (add_nonneg (add_nonneg bowl (le_of_eq turn))
    (le_of_eq (mul_zero (-2) (Equal.sub (quadratic b y))))) two) (by algebra))) (h.high a y)
end Boundlab
