import Boundlab.Sublevel
import Boundlab.Probability

/-! The steps of which exported proofs consist. No statement of a theorem mentions the definitions of this file. -/
namespace Boundlab
open Lean.Grind Std Space
variable {R : Type} [Reals R] {E : Type} [Space R E] {Ω ι κ : Type} {n : Nat} {c d : Sign} {a b s t u w : R}

/-- Stands for its argument, but `algebra` does not rewrite it. -/
def copy {α : Type} (a : α) : α := a
theorem induction_between {P : Nat → Prop} {first last : Nat} (start : first ≤ last → P first) (step : ∀ m, first ≤ m → m < last → P m → P (m + 1)) :
    ∀ m, first ≤ m → m ≤ last → P m := fun m h => by
  induction h with
  | refl => exact start
  | @step m h ih => exact fun l => step m h l (ih (Nat.le_of_succ_le l))

namespace Has
theorem of_eq (h : Has c b) (e : a = b) : Has c a := e ▸ h
theorem weaken (h : Has c a) : Has .weak a := by cases c <;> simp only [Has] at * <;> grind
theorem le_iff : a ≤ b ↔ Has .weak (b - a) := ⟨sub_nonneg, le_of_sub⟩
theorem lt_iff : a < b ↔ Has .strict (b - a) := ⟨sub_pos, lt_of_sub⟩
theorem eq_iff : a = b ↔ Has .zero (b - a) := ⟨Equal.sub, Equal.of_sub⟩
theorem nat_le {a b : Nat} (h : a ≤ b) : Has .weak ((b : R) - a) := by
  obtain ⟨c, rfl⟩ := Nat.exists_eq_add_of_le h; exact of_eq (c := .weak) (cast_nonneg c) (by algebra)
theorem nat_lt {a b : Nat} (h : a < b) : Has .strict ((b : R) - a) := by
  have := nat_le (R := R) (show a + 1 ≤ b from h); exact of_eq (b := (b : R) - (a + 1 : Nat) + 1) (by positivity) (by algebra)
theorem nat_eq {a b : Nat} (h : a = b) : Has .zero ((b : R) - a) := Equal.sub (congrArg _ h)
theorem scale (h : Has c a) (q : R) (pos : Has .strict q) (e : b = q * a) : Has c b := by
  subst e; cases c
  · exact mul_zero q h
  · exact mul_nonneg (le_of_lt pos) h
  · exact mul_pos pos h
theorem absurd (h : Has .weak a) (other : Has .strict b) (e : b = 0 - a) : False := by simp only [Has] at *; grind
theorem unscale (s : R) (pos : Has .strict s) (h : Has c (s * a)) : Has c a := h.scale (1 / s) (by positivity) (by algebra)
/-- Subtracts a multiple of an equation, or of an inequality, from the goal. -/
theorem use (w : R) (h : Has .zero b) (rest : Has c (a - w * b)) : Has c a := rest.of_eq (by rw [← h]; algebra)
theorem drop (w : R) (h : Has .weak b) (rest : Has .weak (a - w * b)) (sign : Has .weak w := by positivity) : Has .weak a :=
  of_eq (c := .weak) (add_nonneg rest (mul_nonneg sign h)) (by algebra)
theorem done (e : a = 0) (weak : c ≠ .strict := by decide) : Has c a := by cases c; exact e.symm; exact le_of_eq e.symm; exact (weak rfl).elim
theorem one : Has .weak (1 : R) := by positivity
theorem times (w : R) (h : Has .zero a) : Has .zero (w * a) := mul_zero w h
theorem distance {v : E} (e : a = ‖v‖) : Has .zero (a * a - sq v) := Equal.sub (e ▸ (norm_sq v).symm)
theorem square (v : E) : Has .weak (sq v) := inner_self v
theorem quadratic (ha : Has .weak a) (hc : Has .weak s) (h : Has .weak (4 * a * s - b * b)) (u : R) : Has .weak (a * u ^ 2 + b * u + s) := by
  have p := add_nonneg (mul_nonneg ha (square_nonneg u)) hc
  have q := add_nonneg (square_nonneg (a * (u * u) - s)) (mul_nonneg h (square_nonneg u))
  exact of_eq (c := .weak) (sub_nonneg (abs_le (a := b * u) p (le_of_sub (Boundlab.of_eq q (by algebra)))).2) (by algebra)
/-- A sum has the sign of the term with the larger square. -/
theorem dominant (ha : Has c a) (h : Has c (a * a - b * b)) (other : c ≠ .zero := by decide) : Has c (a + b) := by
  have low := (abs_le (a := b) ha.weaken (le_of_sub h.weaken)).2
  cases c
  · exact (other rfl).elim
  · simp only [Has] at *; grind
  · refine lt_of_le_of_ne (by grind) fun e => ?_
    have : b = -a := by grind
    subst this; simp only [Has] at h; grind

/-! The changes of coordinates that map a box onto the region of the parameters. -/
theorem above (h : Has c (u - b)) : ∃ v, Has c v ∧ u = b + v := ⟨_, h, by algebra⟩
theorem below (h : Has c (b - u)) : ∃ v, Has c v ∧ u = b - v := ⟨_, h, by algebra⟩
theorem multiple (h : Has c (u - b)) (pos : Has .strict b) : ∃ v, Has c v ∧ u = b * (1 + v) :=
  ⟨(u - b) / b, h.scale (1 / b) (by positivity) (by algebra), by algebra⟩
theorem scaled (h : Has d (b - u)) (low : Has c u) (other : d ≠ .zero := by decide) : ∃ v, Has c v ∧ Has d (1 - v) ∧ u = b * v := by
  rcases Classical.em (0 < b) with pos | flat
  · exact ⟨u / b, low.scale (1 / b) (by positivity) (by algebra), h.scale (1 / b) (by positivity) (by algebra), by algebra⟩
  · have zero : u = 0 ∧ b = 0 := by have p : 0 ≤ b - u := h.weaken; have q : 0 ≤ u := low.weaken; grind
    obtain ⟨rfl, rfl⟩ := zero
    refine ⟨0, low, ?_, by algebra⟩
    cases d
    · exact (other rfl).elim
    all_goals exact of_eq (b := 1) (by positivity) (by algebra)
theorem between (h : Has c (u - b)) (high : Has d (1 - u)) (other : d ≠ .zero := by decide) : ∃ v, Has c v ∧ Has d (1 - v) ∧ u = b + (1 - b) * v :=
  (scaled (b := 1 - b) (high.of_eq (by algebra)) h other).imp fun _ e => ⟨e.1, e.2.1, by rw [← e.2.2]; algebra⟩
theorem flipped (low : Has c u) (high : Has d (1 - u)) : ∃ v, Has d v ∧ Has c (1 - v) ∧ u = 1 - v := ⟨_, high, low.of_eq (by algebra), by algebra⟩
theorem root (h : Has c a) : ∃ r, Has c r ∧ r ^ 2 = a := by
  have e := sqrt_mul_self h.weaken
  refine ⟨sqrt a, ?_, Eq.trans (by algebra) e⟩
  cases c
  · exact (sqrt_eq (le_refl 0) (Eq.trans h.symm (by algebra))).symm
  · exact sqrt_nonneg a
  · refine lt_of_le_of_ne (sqrt_nonneg a) fun z => ?_
    rw [← z] at e; simp only [Has] at h; grind
theorem squared (low : Has c u) (pos : Has .strict b) : ∃ v, Has c v ∧ u = b * v ^ 2 :=
  (root (a := u / b) (low.scale (1 / b) (by positivity) (by algebra))).imp fun _ e => ⟨e.1, by rw [e.2]; algebra⟩
theorem squaredUnit (low : Has c u) (high : Has d (1 - u)) : ∃ v, Has c v ∧ Has d (1 - v) ∧ u = v ^ 2 := by
  obtain ⟨v, h, rfl⟩ := root low
  have weak := h.weaken
  exact ⟨v, h, high.scale (1 / (1 + v)) (by positivity) (by algebra), rfl⟩
theorem shiftedSquare (low : Has c u) (pos : Has .strict s) : ∃ v, Has c v ∧ u = v * (v + 2 * s) := by
  have weak := low.weaken
  obtain ⟨r, h, e⟩ := root (c := .weak) (a := s ^ 2 + u) (by positivity)
  exact ⟨r - s, low.scale (1 / (r + s)) (by positivity) (by algebra), by algebra⟩
theorem power (low : Has c b) (n : Nat) (other : c ≠ .zero := by decide) : ∃ p, Has c p ∧ b ^ n = p := by
  cases c; exact (other rfl).elim; exact ⟨_, pow_nonneg low n, rfl⟩; exact ⟨_, pow_pos low n, rfl⟩
theorem powerUnit (low : Has c b) (high : Has .weak (1 - b)) (n : Nat) (other : c ≠ .zero := by decide) : ∃ p, Has c p ∧ Has .weak (1 - p) ∧ b ^ n = p := by
  obtain ⟨_, sign, rfl⟩ := power low n other
  refine ⟨_, sign, ?_, rfl⟩
  clear sign
  induction n with
  | zero => rw [Semiring.pow_zero]; exact done (by algebra)
  | succ n ih => rw [Semiring.pow_succ]; exact of_eq (c := .weak) (add_nonneg high (mul_nonneg low.weaken ih)) (by algebra)
theorem maximum (a b : R) : ∃ v, Has .weak v ∧ max a b = a + v ∧ Has .weak (a + v - b) :=
  ⟨max a b - a, by have := max_cases a b; simp only [Has]; grind⟩
theorem minimum (a b : R) : ∃ v, Has .weak v ∧ min a b = a - v ∧ Has .weak (b - (a - v)) :=
  ⟨a - min a b, by have := min_cases a b; simp only [Has]; grind⟩
theorem minimumUnit (ha : Has .strict a) (hb : Has .strict b) : ∃ v, Has .strict v ∧ Has .weak (1 - v) ∧ min a b = a * v ∧ Has .weak (b - a * v) := by
  have ⟨p, q, r⟩ : Has .weak (a - min a b) ∧ Has .strict (min a b) ∧ Has .weak (b - min a b) := by have := min_cases a b; simp only [Has] at *; grind
  obtain ⟨v, low, high, e⟩ := scaled p q
  exact ⟨v, low, high, e, e ▸ r⟩
end Has

/-- Shows the sign of a number by an equal term whose sign `positivity` sees. -/
macro "equals" term:term : tactic => `(tactic| exact Has.of_eq (b := $term) (by positivity) (by algebra))
open Classical in
theorem max_def : max a b = if a ≤ b then b else a := rfl
open Classical in
theorem min_def : min a b = if a ≤ b then a else b := rfl
/-- Decides linear statements about maxima, minima and absolute values. -/
macro "extrema" : tactic => `(tactic| (simp only [Has, abs, max_def, min_def] <;> grind only))
theorem le_or_gt (a b : R) : a ≤ b ∨ b < a := (Classical.em (a ≤ b)).imp id not_le.mp
/-- A point with a positive gap is not the minimizer. -/
theorem distance_pos (F : E → R) {x y : E} {D Delta : R} (distance : D = ‖x - y‖) (gap : Delta = F x - F y) (pos : Delta > 0) : D > 0 := by
  refine (le_or_gt D 0).resolve_left fun low => ?_
  have zero : ‖x - y‖ = 0 := le_antisymm (distance ▸ low) (norm_nonneg _)
  have same : x = y := definite x y ((norm_sq (x - y)).symm.trans (by rw [zero]; algebra))
  subst same; clear distance zero low; grind only
theorem congr_pair (op : R → R → R) {a' b' : R} (h : op a b = w) (first : a' = a) (second : b' = b) (value : w = s) : op a' b' = s := by rw [first, second, h, value]
theorem power_eq {base p : R} {e : Nat} (h : b ^ n = p) (m l r : Nat) (exponent : e = m * n + r) (same : base ^ m = b ^ l) : base ^ e = p ^ l * base ^ r := by
  rw [exponent, Semiring.pow_add, power_mul, same, ← power_mul, Nat.mul_comm, power_mul, h]

/-- a is the square root of s. Comparisons of norms are proved for their squares. -/
structure Root (a s : R) : Prop where
  (sign : 0 ≤ a) (square : a * a = s)
namespace Root
theorem norm (v : E) : Root ‖v‖ (sq v) := ⟨norm_nonneg v, norm_sq v⟩
theorem sqrt (h : Has .weak s) : Root (Boundlab.sqrt s) s := ⟨sqrt_nonneg s, sqrt_mul_self h⟩
theorem number (h : Has .weak a) : Root a (a * a) := ⟨h, rfl⟩
theorem mul (p : Root a s) (q : Root b t) : Root (a * b) (s * t) := ⟨mul_nonneg p.sign q.sign, by rw [← p.square, ← q.square]; algebra⟩
theorem div (p : Root a s) (h : Has .strict b) : Root (a / b) (s / b / b) := ⟨div_nonneg p.sign h.weaken, by rw [← p.square]; algebra⟩
theorem le_iff (p : Root a s) (q : Root b t) : a ≤ b ↔ Has .weak (t - s) := by
  rw [← p.square, ← q.square]
  exact ⟨fun h => of_eq (mul_nonneg (sub_nonneg h) (add_nonneg p.sign q.sign)) (by algebra), fun h => le_of_squares q.sign (le_of_sub h)⟩
theorem eq_iff (p : Root a s) (q : Root b t) : a = b ↔ Has .zero (t - s) :=
  ⟨fun h => Equal.sub (by rw [← p.square, ← q.square, h]), fun h => le_antisymm ((p.le_iff q).mpr h.weaken) ((q.le_iff p).mpr (Equal.sub (Equal.of_sub h).symm |> le_of_eq))⟩
end Root

/-- The expectation of the mean over two indices. -/
def Average (M : Chance R Ω) (I : Chance R ι) (J : Chance R κ) (φ : Ω → ι → κ → R) : R := M.mean fun ω => I.mean fun i => J.mean (φ ω i)
namespace Average
variable {M : Chance R Ω} {I : Chance R ι} {J : Chance R κ} {φ ψ : Ω → ι → κ → R}
theorem of_mean {φ : Ω → R} : Has c (Average M I J fun ω _ _ => φ ω) ↔ Has c (M.mean φ) := by simp only [Average, Chance.const]
theorem unscale (s : R) (pos : Has .strict s) (h : Has c (Average M I J fun ω i j => s * φ ω i j)) : Has c (Average M I J φ) :=
  Has.unscale s pos (by simpa only [Average, Chance.mul] using h)
theorem use (w : R) (h : Has .zero (Average M I J ψ)) (rest : Has c (Average M I J fun ω i j => φ ω i j - w * ψ ω i j)) : Has c (Average M I J φ) :=
  Has.use w h (by simpa only [Average, Chance.mul, Chance.sub] using rest)
theorem drop (w : R) (h : Has .weak (Average M I J ψ)) (rest : Has .weak (Average M I J fun ω i j => φ ω i j - w * ψ ω i j)) (sign : Has .weak w := by positivity) :
    Has .weak (Average M I J φ) := Has.drop w h (by simpa only [Average, Chance.mul, Chance.sub] using rest) sign
theorem over_draws (h : ∀ i j, Has c (M.mean fun ω => φ ω i j)) (weak : c ≠ .strict := by decide) : Has c (Average M I J φ) := by
  rw [Average, M.swap]; exact I.has (fun i => M.swap J _ ▸ J.has (h i) weak) weak
theorem over_i (h : ∀ ω j, Has c (I.mean fun i => φ ω i j)) (weak : c ≠ .strict := by decide) : Has c (Average M I J φ) :=
  M.has (fun ω => I.swap J _ ▸ J.has (h ω) weak) weak
theorem over_j (h : ∀ ω i, Has c (J.mean fun j => φ ω i j)) (weak : c ≠ .strict := by decide) : Has c (Average M I J φ) := M.has (fun ω => I.has (h ω) weak) weak
theorem always (h : ∀ ω i j, Has c (φ ω i j)) (weak : c ≠ .strict := by decide) : Has c (Average M I J φ) := over_j (fun ω i => J.has (h ω i) weak) weak
end Average
/-- Stands for the draws or an index in `Average` if a theorem has none. -/
abbrev sure (R : Type) [Reals R] : Chance R Unit := .point ()
theorem Chance.difference (M : Chance R Ω) {a b : Ω → R} (h : Has c (M.mean fun ω => b ω - a ω)) : Has c (M.mean b - M.mean a) := M.sub b a ▸ h
theorem Chance.difference_const (M : Chance R Ω) {a : Ω → R} (h : Has c (M.mean fun ω => b - a ω)) : Has c (b - M.mean a) := by rwa [M.sub, M.const] at h
theorem Chance.const_difference (M : Chance R Ω) {b : Ω → R} (h : Has c (M.mean fun ω => b ω - a)) : Has c (M.mean b - a) := by rwa [M.sub, M.const] at h
/-- Discharges the condition of `Draw.has`. -/
macro "independent" adapted:term : tactic => `(tactic| (intros; simp (disch := omega) only [$adapted:term, copy, redraw_same, redraw_other]))

theorem least_mono (a : Nat → R) {m : Nat} (h : m ≤ n) : Has .weak (least a m - least a n) := by
  induction h with
  | refl => exact .done (by algebra)
  | @step n _ ih => have := min_cases (least a n) (a n); rw [least]; simp only [Has] at *; grind
theorem least_le (a : Nat → R) (j : Nat) (h : j < n) : Has .weak (a j - least a n) := by
  have one := least_mono a (show j + 1 ≤ n from h); have := min_cases (least a j) (a j); rw [least] at one; simp only [Has] at *; grind
theorem least_one (a : Nat → R) : least a 1 = a 0 := (min_cases (a 0) (a 0)).elim (·.1) (·.1)

variable {m L : R} {f h : E → R} {g : E → E} {x y z v x_star : E} {C : E → Prop}

theorem StronglyConvex.convex (strong : StronglyConvex m f) (hm : Has .weak m) : Convex f := fun x y t t0 t1 =>
  have room := sub_nonneg t1
  le_of_sub (of_eq (add_nonneg (sub_nonneg (strong x y t t0 t1)) (b := m / 2 * (t * (1 - t)) * sq (y - x)) (by positivity)) (by algebra))
theorem Gradient.subgradient (hg : Gradient f g) (convex : Convex f) (x : E) : Subgradient f x (g x) := fun y =>
  le_of_sub (of_eq (sub_nonneg (first_order (le_refl 0) hg convex x y)) (by algebra))
theorem Subgradient.strong (sub : Subgradient f x v) (strong : StronglyConvex m f) (y : E) : f x + ⟪v, y - x⟫ + m / 2 * sq (y - x) ≤ f y :=
  le_of_sub (limit (b := m / 2 * sq (y - x)) fun t t0 t1 => of_eq (sub_nonneg (le_trans (sub _) (strong x y t (le_of_lt t0) t1))) (by algebra))
theorem Subgradient.zero (least : ∀ y, f x ≤ f y) : Subgradient f x 0 := fun y => le_of_sub (of_eq (sub_nonneg (least y)) (by algebra))
theorem Prox.step (p : Prox t h z x) (convex : Convex h) (pos : Has .strict t) : Subgradient h x ((z - x) / t) := by
  obtain ⟨s, e, sub⟩ := p.subgradient convex pos
  rwa [show (z - x) / t = s by unroll [e]; algebra]
theorem resolvent_value {A : E → E} (e : x + t * A x = z) (pos : Has .strict t) : A x = (z - x) / t := by subst e; algebra
theorem Prox.value (p : Prox t f z x) (b : Between m L f g) (pos : Has .strict t) : g x = (z - x) / t :=
  resolvent_value (by have e := p.gradient b pos; generalize g x = v at e; subst e; algebra) pos
theorem Between.strong (b : Between a L f g) (hg : Gradient f g) (strong : StronglyConvex m f) (hm : Has .weak m) : Between m L f g := ⟨first_order hm hg strong, b.high⟩
theorem Between.weak (b : Between a L f g) (low : ∀ x y, f x + ⟪g x, y - x⟫ - m / 2 * sq (y - x) ≤ f y) : Between (-m) L f g :=
  ⟨fun x y => le_of_sub (of_eq (sub_nonneg (low x y)) (by algebra)), b.high⟩
theorem of_above (wide : Has .strict (2 * (L - m))) (h : 0 ≤ above m (1 / (2 * (L - m))) (f y) (f x) y x (g y) (g x)) :
    f x + ⟪g x, y - x⟫ + m / 2 * sq (y - x) + sq (g y - g x - m * (y - x)) / (2 * (L - m)) ≤ f y := le_of_sub (of_eq h (by algebra))
theorem Between.interpolation (b : Between m L f g) (wide : Has .strict (2 * (L - m))) (x y : E) :
    f x + ⟪g x, y - x⟫ + m / 2 * sq (y - x) + sq (g y - g x - m * (y - x)) / (2 * (L - m)) ≤ f y :=
  of_above wide (interpolation_at (Has.unscale 2 (by positivity) wide) rfl rfl (b.low _ _) (b.high _ _))
theorem Between.gradient_bound (b : Between m L f g) (pos : Has .strict L) (least : ∀ y, a ≤ f y) (x : E) : sq (g x) / (2 * L) ≤ f x - a :=
  le_of_sub (of_eq (b.below pos rfl least x) (by algebra))
theorem LipschitzBelow.gradient_bound (l : LipschitzBelow L b f g) (hg : Gradient f g) (pos : Has .strict L) (least : ∀ y, a ≤ f y) (level : f x ≤ b) : sq (g x) / (2 * L) ≤ f x - a :=
  le_of_sub (of_eq (sub_nonneg (le_trans (least _) (l.descent (s := 1 / L) hg pos level (by positivity) (of_eq_pos (b := 1) (by positivity) (by algebra))))) (by algebra))
theorem LipschitzBelow.step (l : LipschitzBelow L b f g) (hg : Gradient f g) (pos : Has .strict L) (level : f x ≤ b) (low : Has .weak t) (high : t < 2 / L) :
    f (x - t * g x) ≤ f x - t * (1 - L * t / 2) * sq (g x) := l.descent hg pos level low (of_eq_pos (mul_pos pos (sub_pos high)) (by algebra))
theorem opposite (h : x + y = 0) : y = (-1 : R) * x := Eq.trans (b := x + y - x) (by algebra) (by rw [h]; algebra)
theorem Subgradient.growth (sub : Subgradient f x v) (hm : Has .weak m) (near : ∃ z, f z = a ∧ m / 2 * sq (x - z) ≤ f x - a) : m / 2 * (f x - a) ≤ sq v := by
  obtain ⟨z, rfl, far⟩ := near
  have p := sub_nonneg (sub z); have q := sub_nonneg far
  exact le_of_sub (of_eq (b := sq (v - (m / 2) * (x - z)) + m * (f z - (f x + ⟪v, z - x⟫)) + m / 2 * (f x - f z - m / 2 * sq (x - z))) (by positivity) (by algebra))
theorem Convex.jensen (convex : Convex f) (x : Nat → E) (a : R) (pos : 0 < n) : f (vectorTotal x n / (n : R)) - a ≤ total (fun j => f (x j) - a) n / (n : R) := by
  induction n with
  | zero => omega
  | succ n ih =>
    rw [total, vectorTotal]
    rcases Nat.eq_zero_or_pos n with rfl | more
    · rw [total, vectorTotal, show ((0 : E) + x 0) / ((0 + 1 : Nat) : R) = x 0 by algebra]; exact le_of_eq (by algebra)
    · have count := cast_pos (R := R) more
      have chord := convex (vectorTotal x n / (n : R)) (x n) (1 / ((n : R) + 1)) (by positivity) (le_of_sub (of_eq (b := (n : R) / (n + 1)) (by positivity) (by algebra)))
      rw [show vectorTotal x n / (n : R) + (1 / ((n : R) + 1)) * (x n - vectorTotal x n / (n : R)) = (vectorTotal x n + x n) / ((n + 1 : Nat) : R) by algebra] at chord
      exact le_of_sub (of_eq (add_nonneg (sub_nonneg chord) (mul_nonneg (a := (n : R) / (n + 1)) (by positivity) (sub_nonneg (ih more)))) (by algebra))

/-- s is a subgradient of the indicator function of C at x. -/
def Normal (C : E → Prop) (x s : E) : Prop := ∀ y, C y → 0 + ⟪s, y - x⟫ ≤ 0
theorem Projection.step (p : Projection C z x) (convex : ConvexSet C) : Normal C x (z - x) := fun _ hy => le_of_sub (of_eq (p.normal convex hy) (by algebra))
theorem Normal.of_vertex (least : ∀ y, C y → ⟪v, x⟫ ≤ ⟪v, y⟫) : Normal C x ((-1 : R) * v) := fun y hy => le_of_sub (of_eq (sub_nonneg (least y hy)) (by algebra))
theorem Between.constrained (b : Between m L f g) (convex : ConvexSet C) (inside : C x) (least : ∀ y, C y → f x ≤ f y) : Normal C x ((-1 : R) * g x) := fun y hy =>
  le_of_sub (limit (b := L / 2 * sq (y - x)) fun t t0 t1 =>
    of_eq (sub_nonneg (le_trans (least _ (convex x y t inside hy (le_of_lt t0) t1)) (b.high x _))) (by algebra))
/-- v is w times a point of C. -/
def Weighted (C : E → Prop) (w : R) (v : E) : Prop := 0 ≤ w ∧ ∃ p, C p ∧ v = w * p
theorem Weighted.zero (inside : C x) : Weighted C (0 : R) 0 := ⟨le_refl _, x, inside, by algebra⟩
theorem Weighted.add (sum : Weighted C w v) (convex : ConvexSet C) (sign : Has .weak s) (inside : C x) : Weighted C (w + s) (v + s * x) := by
  obtain ⟨low, p, hp, rfl⟩ := sum
  obtain ⟨t, t0, t1, e⟩ := Has.scaled (d := .weak) (b := w + s) (of_eq low (by algebra)) sign
  refine ⟨add_nonneg low sign, _, convex p x t hp inside t0 (le_of_sub t1), Algebra.by_products fun _ => ?_⟩
  simp only [inner_add, inner_sub, smul_left]; clear convex; grind
theorem Weighted.inside (sum : Weighted C w v) (one : w = 1) (e : x = v) : C x := by
  obtain ⟨_, p, hp, rfl⟩ := sum
  rwa [e, show w * p = p by algebra]

noncomputable def unit (v : E) : E := v / ‖v‖
theorem unit_scaled (s : R) (v : E) : s * v / ‖v‖ = s * unit v := by unfold unit; algebra
theorem unit_le (v : E) : Has .weak (1 - sq (unit v)) := by
  rw [show sq (unit v) = 1 / ‖v‖ * (1 / ‖v‖) * sq v by unfold unit; algebra, ← norm_sq]
  generalize ‖v‖ = r
  rcases Classical.em (r = 0) with rfl | ne
  · equals 1
  · exact .done (by grind)
/-- Polyak's step size. If the subgradient is 0, then so is the gap, and any step size from a to b gives the same step. -/
theorem Subgradient.polyak (sub : Subgradient f x v) (least : ∀ y, f x_star ≤ f y) (e : w = s * (f x - f x_star)) (a : R) :
    ∃ t : R, (w / sq v) * v = t * v ∧ Has .zero (w - t * sq v) ∧ (t = a ∨ 0 < sq v) := by
  rcases Classical.em (sq v = 0) with z | ne
  · have flat : v = 0 := definite v 0 (Eq.trans (by algebra) z)
    have gap : f x = f x_star := le_antisymm (le_of_sub (of_eq (sub_nonneg (sub x_star)) (by rw [flat]; algebra))) (least x)
    exact ⟨a, smul_of_sq z _ _, .done (by rw [z]; algebra), .inl rfl⟩
  · have pos : 0 < sq v := lt_of_le_of_ne (inner_self v) (Ne.symm ne)
    exact ⟨_, rfl, .done (by clear e; algebra), .inr pos⟩
theorem Subgradient.polyak_ray (sub : Subgradient f x v) (least : ∀ y, f x_star ≤ f y) (e : w = s * (f x - f x_star)) (hs : Has .weak s) :
    ∃ t : R, Has .weak t ∧ (w / sq v) * v ≡ t * v ∧ Has .zero (w - t * sq v) := by
  obtain ⟨t, step, size, rfl | pos⟩ := sub.polyak least e 0
  · exact ⟨_, le_refl _, step, size⟩
  · have gap := sub_nonneg (least x)
    exact ⟨t, .unscale (sq v) pos (Has.use (-1) size (by equals s * (f x - f x_star))), step, size⟩
theorem Between.polyak (b : Between m L f g) (sub : Subgradient f x (g x)) (least : ∀ y, f x_star ≤ f y) (e : w = s * (f x - f x_star)) (hs : Has .weak s)
    (hm : Has .strict m) (hL : Has .strict L) (wide : Has .weak (L - m)) :
    ∃ u, Has .weak u ∧ Has .weak (1 - u) ∧ ∃ t, t = s / 2 / L + (s / 2 / m - s / 2 / L) * u ∧ (w / sq (g x)) * g x ≡ t * g x ∧ Has .zero (w - t * sq (g x)) := by
  obtain ⟨t, step, size, range⟩ := sub.polyak least e (s / 2 / L)
  have ⟨low, high⟩ : Has .weak (t - s / 2 / L) ∧ Has .weak (s / 2 / m - s / 2 / L - (t - s / 2 / L)) := by
    rcases range with rfl | pos
    · exact ⟨.done (by algebra), by equals s / 2 / m / L * (L - m)⟩
    · exact ⟨.unscale _ pos (.use (-1) size (.drop s (b.below hL rfl least x) (.done (by algebra)))),
        .unscale _ pos (.use 1 size (.drop s (Has.le_iff.mp (b.low x x_star)) (by equals s / 2 / m * sq (g x + m * (x_star - x)))))⟩
  exact (Has.scaled high low).imp fun _ h => ⟨h.1, h.2.1, t, by rw [← h.2.2]; algebra, step, size⟩

section
variable [NeZero n] {F : Fin n → E → R} {F' : Fin n → E → E}
theorem StronglyConvex.of_each (e : ∀ y, f y = mean fun i => F i y) (h : ∀ i, StronglyConvex m (F i)) : StronglyConvex m f := fun x y t t0 t1 => by
  have := (uniform R n).mono fun i => h i x y t t0 t1
  simpa only [e, ← uniform_mean, Chance.sub, Chance.add, Chance.mul, Chance.const] using this
theorem sq_mean_le (u : Fin n → E) : sq (vectorMean u) ≤ mean fun i => sq (u i) := by
  have := (uniform R n).mono (a := fun i => 2 * ⟪u i, vectorMean u⟫ - sq (vectorMean u)) (b := fun i => sq (u i)) fun i =>
    le_of_sub (of_eq (inner_self (u i - vectorMean u)) (by algebra))
  rw [Chance.sub, Chance.mul, Chance.const, uniform_mean, uniform_mean, ← mean_inner] at this
  exact le_of_sub (of_eq (sub_nonneg this) (by algebra))
theorem Lipschitz.mean_squared (h : ∀ i, Lipschitz L (F' i)) (x y : E) : (mean fun i => sq (F' i x - F' i y)) ≤ L ^ 2 * sq (x - y) :=
  le_trans ((uniform R n).mono fun i => h i x y) (le_of_eq (by rw [Chance.const]; algebra))
theorem Lipschitz.of_mean_squared (e : ∀ y, g y = vectorMean fun i => F' i y) (h : ∀ x y, (mean fun i => sq (F' i x - F' i y)) ≤ L ^ 2 * sq (x - y)) : Lipschitz L g := fun x y => by
  have same : vectorMean (fun i => F' i x - F' i y) = g x - g y := Algebra.by_products fun _ => by simp only [e, inner_sub, mean_inner, ← uniform_mean, Chance.sub]
  exact le_trans (same ▸ sq_mean_le _) (le_trans (h x y) (le_of_eq (by algebra)))
theorem bounded_of_each (e : ∀ y, g y = vectorMean fun i => F' i y) (pos : Has .weak L) (h : ∀ i x, ‖F' i x‖ ≤ L) (x : E) : ‖g x‖ ≤ L := by
  have squares (v : E) := (Root.norm v).le_iff (Root.number pos)
  have := (uniform R n).mono fun i => le_of_sub ((squares _).mp (h i x))
  rw [Chance.const] at this
  exact (squares _).mpr (sub_nonneg (le_trans (e x ▸ sq_mean_le _) this))
theorem mix_bound {W : Fin n → Fin n → R} {u : Fin n → E}
    (h : (mean fun i => sq (mix W u i - vectorMean u)) ≤ s ^ 2 * mean fun i => sq (u i - vectorMean u)) (e : vectorMean u = v) :
    Has .weak ((uniform R n).mean fun i => s ^ 2 * sq (u i - v) - sq (mix W u i - v)) := by rw [Chance.sub, Chance.mul, ← e]; exact sub_nonneg h
end
theorem Lipschitz.norm (h : Lipschitz L g) (pos : Has .weak L) (x y : E) : ‖g x - g y‖ ≤ L * ‖x - y‖ :=
  ((Root.norm _).le_iff ((Root.number pos).mul (Root.norm _))).mpr (sub_nonneg (h x y))
end Boundlab
