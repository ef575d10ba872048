/** What files with a proof in terms have behind Prelude.lean. All others go without it. */
export const TERMS_PRELUDE = `
/-! Components, coins and compressors: what methods with them need beside the above. -/
namespace Boundlab
open Lean.Grind Std Space
variable {R : Type} [Reals R]

/-- A coin that shows true once in m times. -/
def coin (m : R) (hm : 1 ≤ m) : Chance R Bool :=
  have room := sub_nonneg hm
  have pos : 0 < m := by grind
  { mean := fun a => 1 / m * a true + (m - 1) / m * a false, any := true
    add := fun _ _ => by algebra, mul := fun _ _ => by algebra, one := by algebra
    nonneg := fun a h => by have := h true; have := h false; positivity }

variable {E : Type} [Space R E] {Ω Θ : Type} {n : Nat}

/-- Over all n components. -/
def sum : {n : Nat} → (Fin n → R) → R
  | 0, _ => 0
  | n + 1, a => sum (fun i : Fin n => a i.castSucc) + a (Fin.last n)
def vectorSum : {n : Nat} → (Fin n → E) → E
  | 0, _ => 0
  | n + 1, u => vectorSum (fun i : Fin n => u i.castSucc) + u (Fin.last n)
def mean (a : Fin n → R) : R := sum a / (n : R)
def vectorMean (u : Fin n → E) : E := (1 / (n : R)) * vectorSum u

theorem sum_add (a b : Fin n → R) : sum (fun i => a i + b i) = sum a + sum b := by
  induction n with
  | zero => simp only [sum]; algebra
  | succ n ih => simp only [sum, ih]; algebra
theorem sum_mul (c : R) (a : Fin n → R) : sum (fun i => c * a i) = c * sum a := by
  induction n with
  | zero => simp only [sum]; algebra
  | succ n ih => simp only [sum, ih]; algebra
theorem sum_const (c : R) : sum (fun _ : Fin n => c) = n * c := by
  induction n with
  | zero => simp only [sum]; algebra
  | succ n ih => simp only [sum, ih]; algebra
theorem sum_nonneg {a : Fin n → R} (h : ∀ i, 0 ≤ a i) : 0 ≤ sum a := by
  induction n with
  | zero => exact le_refl _
  | succ n ih => exact add_nonneg (ih fun _ => h _) (h _)
theorem sum_inner (u : Fin n → E) (v : E) : ⟪vectorSum u, v⟫ = sum fun i => ⟪u i, v⟫ := by
  induction n with
  | zero => exact inner_zero v
  | succ n ih => simp only [sum, vectorSum, inner_add, ih]
theorem sum_single {a : Fin n → R} (i : Fin n) (h : ∀ j, j ≠ i → a j = 0) : sum a = a i := by
  induction n with
  | zero => exact i.elim0
  | succ n ih =>
    have other (j : Fin n) : j.castSucc ≠ Fin.last n := Fin.ne_of_lt (Fin.castSucc_lt_last j)
    cases i using Fin.lastCases with
    | last => simp only [sum, fun j => h _ (other j), sum_const]; algebra
    | cast i => rw [sum, ih i fun j ne => h _ fun e => ne (Fin.castSucc_inj.mp e), h _ (other i).symm]; algebra
theorem sum_swap {m : Nat} (a : Fin m → Fin n → R) : (sum fun i => sum fun j => a i j) = sum fun j => sum fun i => a i j := by
  induction m with
  | zero => simp only [sum, sum_const]; algebra
  | succ m ih => simp only [sum, sum_add, ih]
theorem Chance.sum_swap (M : Chance R Ω) (a : Ω → Fin n → R) : (M.mean fun ω => sum fun i => a ω i) = sum fun i => M.mean fun ω => a ω i := by
  induction n with
  | zero => simp only [sum, M.const]
  | succ n ih => simp only [sum, M.add, ih]

theorem over (a c : R) : a / c = 1 / c * a := by simp only [Field.div_eq_mul_inv]; algebra
theorem mean_add (a b : Fin n → R) : mean (fun i => a i + b i) = mean a + mean b := by
  simp only [mean, sum_add, Field.div_eq_mul_inv]; algebra
theorem mean_mul (c : R) (a : Fin n → R) : mean (fun i => c * a i) = c * mean a := by
  simp only [mean, sum_mul, Field.div_eq_mul_inv]; algebra
theorem mean_const (hn : 1 ≤ n) (c : R) : mean (fun _ : Fin n => c) = c := by
  have := cast_pos (R := R) hn; rw [mean, sum_const]; algebra
theorem mean_nonneg {a : Fin n → R} (h : ∀ i, 0 ≤ a i) : 0 ≤ mean a := div_nonneg (sum_nonneg h) (cast_nonneg n)
theorem sum_mean (hn : 1 ≤ n) (a : Fin n → R) : sum a = n * mean a := by have := cast_pos (R := R) hn; rw [mean]; algebra

/-- Each of n components is drawn with the same odds. -/
def uniform (R : Type) [Reals R] (n : Nat) (hn : 1 ≤ n) : Chance R (Fin n) :=
  { mean := mean, add := mean_add, mul := mean_mul, one := mean_const hn 1, nonneg := fun _ => mean_nonneg, any := ⟨0, hn⟩ }
/-- Two draws, each by itself. -/
def Chance.and (M : Chance R Ω) (N : Chance R Θ) : Chance R (Ω × Θ) :=
  { mean := fun a => M.mean fun p => N.mean fun q => a (p, q), any := (M.any, N.any)
    add := fun _ _ => by simp only [N.add, M.add], mul := fun _ _ => by simp only [N.mul, M.mul], one := by simp only [N.one, M.one]
    nonneg := fun _ h => M.nonneg _ fun _ => N.nonneg _ fun _ => h _ }
theorem uniform_mean (hn : 1 ≤ n) (a : Fin n → R) : (uniform R n hn).mean a = mean a := rfl
theorem coin_mean {m : R} (hm : 1 ≤ m) (a : Bool → R) : (coin m hm).mean a = 1 / m * a true + (m - 1) / m * a false := rfl
theorem Chance.and_mean (M : Chance R Ω) (N : Chance R Θ) (a : Ω × Θ → R) : (M.and N).mean a = M.mean fun p => N.mean fun q => a (p, q) := rfl

theorem mean_sub (a b : Fin n → R) : mean (fun i => a i - b i) = mean a - mean b := by
  have e (i) : a i - b i = a i + -1 * b i := by algebra
  simp only [e, mean_add, mean_mul]; algebra
theorem mean_div (c : R) (a : Fin n → R) : mean (fun i => a i / c) = mean a / c := by
  simp only [fun i => over (a i) c, mean_mul, over (mean a) c]
theorem Chance.div (M : Chance R Ω) (c : R) (a : Ω → R) : M.mean (fun i => a i / c) = M.mean a / c := by
  simp only [fun i => over (a i) c, M.mul, over (M.mean a) c]
theorem Chance.mean_swap (M : Chance R Ω) (a : Ω → Fin n → R) : (M.mean fun ω => Boundlab.mean fun i => a ω i) = Boundlab.mean fun i => M.mean fun ω => a ω i := by
  simp only [Boundlab.mean, M.div, M.sum_swap]
theorem mean_inner (u : Fin n → E) (v : E) : ⟪vectorMean u, v⟫ = mean fun i => ⟪u i, v⟫ := by
  rw [vectorMean, smul_left, sum_inner, mean, ← over]
theorem vectorMean_add (u v : Fin n → E) : vectorMean (fun i => u i + v i) = vectorMean u + vectorMean v :=
  Algebra.by_products fun _ => by simp only [mean_inner, inner_add, mean_add]
theorem vectorMean_sub (u v : Fin n → E) : vectorMean (fun i => u i - v i) = vectorMean u - vectorMean v :=
  Algebra.by_products fun _ => by simp only [mean_inner, inner_sub, mean_sub]
theorem vectorMean_mul (c : R) (u : Fin n → E) : vectorMean (fun i => c * u i) = c * vectorMean u :=
  Algebra.by_products fun _ => by simp only [mean_inner, smul_left, mean_mul]
theorem vectorMean_const (hn : 1 ≤ n) (v : E) : vectorMean (fun _ : Fin n => v) = v :=
  Algebra.by_products fun _ => by simp only [mean_inner, mean_const hn]
/-- Where one entry changes. -/
theorem mean_hit {a : Fin n → R} (b c : Fin n → R) (i : Fin n) (other : ∀ j, j ≠ i → a j = b j) (own : a i = c i) : mean a = mean b + (c i - b i) / n := by
  have e : sum (fun j => a j - b j) = c i - b i := own ▸ sum_single i fun j h => by rw [other j h]; algebra
  rw [← e, ← mean, mean_sub]; algebra

/-- The mean product of two tables, beyond that of their means. -/
def covariance (u v : Fin n → E) : R := mean (fun i => ⟪u i, v i⟫) - ⟪vectorMean u, vectorMean v⟫
theorem mean_product (u v : Fin n → E) : mean (fun i => ⟪u i, v i⟫) = ⟪vectorMean u, vectorMean v⟫ + covariance u v := by rw [covariance]; algebra
theorem covariance_comm (u v : Fin n → E) : covariance u v = covariance v u := by simp only [covariance, fun i => inner_comm (u i) (v i)]; algebra
theorem covariance_left (hn : 1 ≤ n) (u v w : Fin n → E) (c : R) (y : E) :
    covariance (fun i => u i + v i) w = covariance u w + covariance v w ∧ covariance (fun i => u i - v i) w = covariance u w - covariance v w ∧
    covariance (fun i => c * u i) w = c * covariance u w ∧ covariance (fun _ => y) w = 0 := by
  simp only [covariance, inner_add, inner_sub, smul_left, mean_add, mean_sub, mean_mul, vectorMean_add, vectorMean_sub, vectorMean_mul, vectorMean_const hn, inner_comm y, mean_inner w]
  refine ⟨?_, ?_, ?_, ?_⟩ <;> algebra
theorem covariance_right (hn : 1 ≤ n) (u v w : Fin n → E) (c : R) (y : E) :
    covariance w (fun i => u i + v i) = covariance w u + covariance w v ∧ covariance w (fun i => u i - v i) = covariance w u - covariance w v ∧
    covariance w (fun i => c * u i) = c * covariance w u ∧ covariance w (fun _ => y) = 0 := by
  simp only [covariance_comm w]; exact covariance_left hn u v w c y
theorem covariance_linear (hn : 1 ≤ n) :
    (∀ u v w : Fin n → E, covariance (fun i => u i + v i) w = covariance u w + covariance v w) ∧ (∀ u v w : Fin n → E, covariance w (fun i => u i + v i) = covariance w u + covariance w v) ∧
    (∀ u v w : Fin n → E, covariance (fun i => u i - v i) w = covariance u w - covariance v w) ∧ (∀ u v w : Fin n → E, covariance w (fun i => u i - v i) = covariance w u - covariance w v) ∧
    (∀ (c : R) (u w : Fin n → E), covariance (fun i => c * u i) w = c * covariance u w) ∧ (∀ (c : R) (u w : Fin n → E), covariance w (fun i => c * u i) = c * covariance w u) ∧
    (∀ (y : E) (w : Fin n → E), covariance (fun _ => y) w = 0) ∧ (∀ (y : E) (w : Fin n → E), covariance w (fun _ => y) = 0) :=
  have l := covariance_left (E := E) hn; have r := covariance_right (E := E) hn
  ⟨fun u v w => (l u v w 0 0).1, fun u v w => (r u v w 0 0).1, fun u v w => (l u v w 0 0).2.1, fun u v w => (r u v w 0 0).2.1,
    fun c u w => (l u u w c 0).2.2.1, fun c u w => (r u u w c 0).2.2.1, fun y w => (l w w w 0 y).2.2.2, fun y w => (r w w w 0 y).2.2.2⟩
/-- Takes means over components apart: into products of means, and covariances of the tables themselves. -/
macro "tables" hn:term:max "[" more:Lean.Parser.Tactic.simpLemma,* "]" : tactic => \`(tactic| try simp only [sum_mean $hn, mean_add, mean_sub, mean_mul, mean_div,
  mean_const $hn, mean_product, vectorMean_add, vectorMean_sub, vectorMean_mul, vectorMean_const $hn, covariance_linear $hn, $more,*])
/-- Takes means over noise apart, down to products of two vectors. -/
macro "noises" "[" more:Lean.Parser.Tactic.simpLemma,* "]" : tactic => \`(tactic| try simp only [sq, inner_add, inner_sub, smul_left, inner_zero, add_right, sub_right,
  smul_right, zero_right, Chance.add, Chance.sub, Chance.mul, Chance.div, Chance.const, $more,*])
theorem covariance_self (hn : 1 ≤ n) (u : Fin n → E) : 0 ≤ covariance u u :=
  of_eq (mean_nonneg fun i => inner_self (u i - vectorMean u)) (by tables hn []; algebra)
/-- A form in two vectors, where neither square may be divided by. -/
theorem two_squares {a b c p q r : R} (ha : 0 ≤ a) (hc : 0 ≤ c) (h : 0 ≤ a * c - b * b) (form : ∀ s t : R, 0 ≤ s * s * p + 2 * s * t * q + t * t * r) : 0 ≤ a * p + 2 * b * q + c * r := by
  have hr : 0 ≤ r := of_eq (form 0 1) (by algebra)
  rcases Classical.em (a = 0) with z | ne
  · have : b = 0 := by have := square_nonneg b; subst z; have : b * b = 0 := (by grind); clear form; grind
    exact of_eq (mul_nonneg hc hr) (by algebra)
  · have pos : 0 < a := by clear form; grind
    exact of_eq (div_nonneg (add_nonneg (form a b) (mul_nonneg h hr)) ha) (by algebra)
theorem two_vectors (u v : E) (s t : R) : 0 ≤ s * s * sq u + 2 * s * t * ⟪u, v⟫ + t * t * sq v := of_eq (inner_self (s * u + t * v)) (by algebra)
theorem two_tables (hn : 1 ≤ n) (u v : Fin n → E) (s t : R) : 0 ≤ s * s * covariance u u + 2 * s * t * covariance u v + t * t * covariance v v :=
  of_eq (covariance_self hn fun i => s * u i + t * v i) (by have := covariance_comm v u; tables hn []; algebra)

/-! What the mean of components has of their properties. -/
section
variable {F : Fin n → E → R} {F' : Fin n → E → E} {f : E → R} {f' : E → E}
theorem between_of_each {m L : R} (hn : 1 ≤ n) (e : ∀ y, f y = mean fun i => F i y) (e' : ∀ y, f' y = vectorMean fun i => F' i y) (h : ∀ i, Between m L (F i) (F' i)) : Between m L f f' :=
  ⟨fun x y => le_of_sub (of_eq (mean_nonneg fun i => sub_nonneg ((h i).low x y)) (by simp only [e, e']; tables hn []; algebra)),
    fun x y => le_of_sub (of_eq (mean_nonneg fun i => sub_nonneg ((h i).high x y)) (by simp only [e, e']; tables hn []; algebra))⟩
theorem convex_of_each (hn : 1 ≤ n) (e : ∀ y, f y = mean fun i => F i y) (h : ∀ i, Convex (F i)) : Convex f := fun x y t t0 t1 =>
  le_of_sub (of_eq (mean_nonneg fun i => sub_nonneg (h i x y t t0 t1)) (by simp only [e]; tables hn []))
theorem lipschitz_of_mean {L : R} (hn : 1 ≤ n) (e' : ∀ y, f' y = vectorMean fun i => F' i y) (h : ∀ x y, mean (fun i => sq (F' i x - F' i y)) ≤ L ^ 2 * sq (x - y)) : Lipschitz L f' := fun x y =>
  le_of_sub (of_eq (add_nonneg (sub_nonneg (h x y)) (covariance_self hn fun i => F' i x - F' i y)) (by simp only [e']; tables hn []; algebra))
end
theorem mean_mixed {W : Fin n → Fin n → R} (columns : ∀ j, sum (fun i => W i j) = 1) (u : Fin n → E) : vectorMean (fun i => vectorSum fun j => W i j * u j) = vectorMean u :=
  Algebra.by_products fun c => by
    simp only [mean_inner, mean, sum_inner, smul_left]; rw [sum_swap]
    simp only [fun i j => CommSemiring.mul_comm (W i j) ⟪u j, c⟫, sum_mul, columns, Semiring.mul_one]
theorem Prox.back {eta m L : R} {f : E → R} {g : E → E} {z x : E} (p : Prox eta f z x) (h : Between m L f g) (pos : 0 < eta) : g x = (1 / eta) * (z - x) := by
  have e := p.gradient h pos
  generalize g x = d at e; subst e; algebra

/-! Samples and compressors, as what they should give and an error. -/
theorem error_of (g : Ω → E → E) (m : E → E) : ∃ e : Ω → E → E, ∀ a y, g a y = m y + e a y := ⟨fun a y => g a y - m y, fun _ _ => by algebra⟩
theorem errors_of (C : Fin n → Ω → E → E) : ∃ e : Fin n → Ω → E → E, ∀ i a y, C i a y = y + e i a y := ⟨fun i a y => C i a y - y, fun _ _ _ => by algebra⟩
theorem Unbiased.error {M : Chance R Ω} {g e : Ω → E} {m : E} (h : Unbiased M g m) (is : ∀ a, g a = m + e a) (v : E) : M.mean (fun a => ⟪e a, v⟫) = 0 :=
  (congrArg M.mean (funext fun a => by rw [is]; algebra)).trans (h.noise v)
theorem Chance.flipped {M : Chance R Ω} {e : Ω → E} {v : E} (h : M.mean (fun a => ⟪e a, v⟫) = 0) : M.mean (fun a => ⟪v, e a⟫) = 0 := by simp only [inner_comm v, h]
theorem Chance.marginal (M : Chance R Ω) (i : Fin n) (φ : Ω → R) : (M.several n).mean (fun a => φ (a i)) = M.mean φ :=
  M.at_draw (fun _ => φ) i.isLt (fun _ _ _ _ => rfl) fun _ => rfl
theorem Chance.loss (M : Chance R Ω) {D : Fin n → Ω → E → E} {c : R} (h : ∀ i y, M.mean (fun a => sq (D i a y - y)) ≤ c * sq y) (u : Fin n → E) :
    0 ≤ c * Boundlab.mean (fun i => sq (u i)) - M.mean fun a => Boundlab.mean fun i => sq (D i a (u i) - u i) := by
  rw [M.mean_swap, ← mean_mul, ← mean_sub]; exact mean_nonneg fun i => sub_nonneg (h i _)
/-- Errors that each worker draws by itself: their mean has 1/n of their mean square. -/
theorem Chance.independent (M : Chance R Ω) (hn : 1 ≤ n) {e : Fin n → Ω → E} (h : ∀ i v, M.mean (fun a => ⟪e i a, v⟫) = 0) :
    (∀ v, (M.several n).mean (fun a => ⟪vectorMean fun i => e i (a i), v⟫) = 0) ∧
    (∀ u, (M.several n).mean (fun a => covariance (fun i => e i (a i)) u) = 0) ∧
    (M.several n).mean (fun a => covariance (fun i => e i (a i)) fun i => e i (a i)) = (n - 1) * (M.several n).mean fun a => sq (vectorMean fun i => e i (a i)) := by
  have pos := cast_pos (R := R) hn
  have each (u : Fin n → E) : (M.several n).mean (fun a => Boundlab.mean fun i => ⟪e i (a i), u i⟫) = 0 := by
    simp only [Chance.mean_swap, fun i => M.marginal i fun a => ⟪e i a, u i⟫, h, mean_const hn]
  have common (v) : (M.several n).mean (fun a => ⟪vectorMean fun i => e i (a i), v⟫) = 0 := by simp only [mean_inner]; exact each fun _ => v
  have later (i j : Fin n) (lt : j.val < i) : (M.several n).mean (fun a => ⟪e i (a i), e j (a j)⟫) = 0 :=
    M.at_draw (fun ω a => ⟪e i a, e j (ω j)⟫) i.isLt (fun ω l a le => by rw [redraw_other ω a (by omega)]) fun _ => h _ _
  have row (i : Fin n) : (M.several n).mean (fun a => ⟪e i (a i), vectorMean fun j => e j (a j)⟫) = (M.several n).mean (fun a => sq (e i (a i))) / n := by
    simp only [fun a : Nat → Ω => inner_comm (e i (a i)) (vectorMean fun j => e j (a j)), mean_inner, Chance.mean_swap]
    rw [Boundlab.mean, sum_single i fun j ne => ?_]
    rcases Nat.lt_or_gt_of_ne (Fin.val_ne_of_ne ne) with lt | lt
    · simp only [fun a : Nat → Ω => inner_comm (e j (a j)), later i j lt]
    · exact later j i lt
  refine ⟨common, fun u => by simp only [covariance, Chance.sub, each, common]; algebra, ?_⟩
  simp only [covariance, sq, Chance.sub, mean_inner, Chance.mean_swap, row, mean_div]; algebra
theorem Chance.turned_covariance {M : Chance R Ω} {e : Ω → Fin n → E} {u : Fin n → E} (h : M.mean (fun a => covariance (e a) u) = 0) : M.mean (fun a => covariance u (e a)) = 0 := by
  simp only [covariance_comm u, h]
/-- The sum of a table at the first b components that are drawn. -/
def batch (b : Nat) (ξ : Nat → Fin n) (u : Fin n → E) : E := vectorTotal (fun j => u (ξ j)) b
theorem batch_error (hn : 1 ≤ n) (b : Nat) : ∃ e : (Nat → Fin n) → (Fin n → E) → E, (∀ ξ u, batch b ξ u = (b : R) * vectorMean u + e ξ u) ∧
    ((∀ u v, ((uniform R n hn).several b).mean (fun ξ => ⟪e ξ u, v⟫) = 0) ∧ ∀ u, ((uniform R n hn).several b).mean (fun ξ => ⟪e ξ u, e ξ u⟫) = b * covariance u u) ∧
    ∀ u v, ((uniform R n hn).several b).mean (fun ξ => ⟪v, e ξ u⟫) = 0 := by
  have next (b ξ i) (u : Fin n → E) : batch (b + 1) (redraw ξ b i) u = batch b ξ u + u i := vectorTotal_redraw u ξ b i
  have both (u : Fin n → E) (v : E) (b : Nat) : (uniform R n hn).expect b (fun ξ => ⟪batch b ξ u - (b : R) * vectorMean u, v⟫) = 0 ∧
      (uniform R n hn).expect b (fun ξ => sq (batch b ξ u - (b : R) * vectorMean u)) = b * covariance u u := by
    induction b with
    | zero => simp only [Chance.expect, batch, vectorTotal]; constructor <;> algebra
    | succ b ih =>
      have one (w : E) : mean (fun i => ⟪w + u i - ((b + 1 : Nat) : R) * vectorMean u, v⟫) = ⟪w - (b : R) * vectorMean u, v⟫ := by tables hn []; algebra
      have two (w : E) : mean (fun i => sq (w + u i - ((b + 1 : Nat) : R) * vectorMean u)) = sq (w - (b : R) * vectorMean u) + covariance u u := by tables hn []; algebra
      simp only [Chance.expect, next, uniform_mean, one, two, Chance.expect_add, Chance.expect_const]
      exact ⟨ih.1, by rw [ih.2]; algebra⟩
  exact ⟨fun ξ u => batch b ξ u - (b : R) * vectorMean u, fun _ _ => by algebra, ⟨fun u v => (both u v b).1, fun u => (both u 0 b).2⟩, fun u v => Chance.flipped (both u v b).1⟩

/-! Letters as parts of their ranges. -/
theorem lost {d : R} (low : 0 < d) (high : d ≤ 1) : ∃ r : R, 0 ≤ r ∧ 0 < 1 - r ∧ d = 1 - r ^ 2 := by
  obtain ⟨r, h, e⟩ := root_nonneg (sub_nonneg high)
  exact ⟨r, h, root_lt h (by grind), by grind⟩
theorem min_le_left (a b : R) : min a b ≤ a := by
  rcases le_total (a := a) (b := b) with h | h
  · rw [min_eq_left (sub_nonneg h)]; exact le_refl _
  · rwa [min_eq_right (sub_nonneg h)]
theorem min_le_right (a b : R) : min a b ≤ b := by
  rcases le_total (a := a) (b := b) with h | h
  · rwa [min_eq_left (sub_nonneg h)]
  · rw [min_eq_right (sub_nonneg h)]; exact le_refl _
theorem min_pos {a b : R} (ha : 0 < a) (hb : 0 < b) : 0 < min a b := by
  rcases le_total (a := a) (b := b) with h | h
  · rwa [min_eq_left (sub_nonneg h)]
  · rwa [min_eq_right (sub_nonneg h)]

/-! From the three inequalities to a claim. -/
theorem up_to {a b c : R} (h : a ≤ b) (e : b = c) : a ≤ c := e ▸ h
theorem by_rate (V q : Nat → R) (r S c : R) (hr : 0 ≤ r) (start : 0 ≤ S - V 0) (step : ∀ k, 0 ≤ r * V k - V (k + 1)) (last : ∀ k, 0 ≤ V k + c - q k) (k : Nat) : q k ≤ r ^ k * S + c :=
  le_of_sub (of_eq (add_nonneg (induction hr start step k) (last k)) (by algebra))
theorem by_sum_late (V q : Nat → R) (S c : R) (start : 0 ≤ S + c - q 0 - V (0 + 1)) (step : ∀ k, k ≠ 0 → 0 ≤ V k + c - q k - V (k + 1)) (last : ∀ k, 0 ≤ V k) (k : Nat) (hk : 1 ≤ k) : total q k / k ≤ S / k + c := by
  have all (m : Nat) : 0 ≤ S - V (m + 1) - total (fun j => q j - c) (m + 1) := by
    induction m with
    | zero => exact of_eq start (by simp only [total]; algebra)
    | succ m ih => exact of_eq (add_nonneg ih (step (m + 1) (by omega))) (by rw [total_succ _ (m + 1)]; algebra)
  obtain ⟨m, rfl⟩ : ∃ m, k = m + 1 := ⟨k - 1, by omega⟩
  exact mean_le hk (le_of_sub (of_eq (add_nonneg (all m) (last (m + 1))) (by algebra)))
theorem by_sum (V q : Nat → R) (S c : R) (start : 0 ≤ S - V 0) (step : ∀ k, 0 ≤ V k + c - q k - V (k + 1)) (last : ∀ k, 0 ≤ V k) (k : Nat) (hk : 1 ≤ k) : total q k / k ≤ S / k + c :=
  by_sum_late V q S c (of_eq (add_nonneg start (step 0)) (by algebra)) (fun k _ => step k) last k hk
section
variable (M : Chance R Ω) (V q : (Nat → Ω) → Nat → R)
theorem Chance.by_rate (r S c : R) (hr : 0 ≤ r) (start : ∀ ω, 0 ≤ S - V ω 0) (step : ∀ ω k, 0 ≤ r * V ω k - M.mean fun a => V (redraw ω k a) (k + 1))
    (last : ∀ ω k, 0 ≤ V ω k + c - q ω k) (k : Nat) : M.expect k (fun ω => q ω k) ≤ r ^ k * S + c :=
  Boundlab.by_rate (fun k => M.expect k fun ω => V ω k) (fun k => M.expect k fun ω => q ω k) r S c hr (start _)
    (fun k => of_eq (M.always k fun ω => step ω k) (by linearity; rfl)) (fun k => of_eq (M.always k fun ω => last ω k) (by linearity)) k
theorem Chance.by_sum_late (S c : R) (start : ∀ ω, 0 ≤ S + c - q ω 0 - M.mean fun a => V (redraw ω 0 a) (0 + 1)) (step : ∀ ω k, k ≠ 0 → 0 ≤ V ω k + c - q ω k - M.mean fun a => V (redraw ω k a) (k + 1))
    (last : ∀ ω k, 0 ≤ V ω k) (k : Nat) (hk : 1 ≤ k) : total (fun j => M.expect j fun ω => q ω j) k / k ≤ S / k + c :=
  Boundlab.by_sum_late (fun k => M.expect k fun ω => V ω k) (fun k => M.expect k fun ω => q ω k) S c (start _)
    (fun k h => of_eq (M.always k fun ω => step ω k h) (by linearity; rfl)) (fun k => M.always k fun ω => last ω k) k hk
theorem Chance.by_sum (S c : R) (start : ∀ ω, 0 ≤ S - V ω 0) (step : ∀ ω k, 0 ≤ V ω k + c - q ω k - M.mean fun a => V (redraw ω k a) (k + 1))
    (last : ∀ ω k, 0 ≤ V ω k) (k : Nat) (hk : 1 ≤ k) : total (fun j => M.expect j fun ω => q ω j) k / k ≤ S / k + c :=
  M.by_sum_late V q S c (fun ω => of_eq (add_nonneg (start ω) (step ω 0)) (by algebra)) (fun ω k _ => step ω k) last k hk
theorem Chance.by_first (S : R) (start : ∀ ω, 0 ≤ S - M.mean fun a => q (redraw ω 0 a) (0 + 1)) : M.expect 1 (fun ω => q ω 1) ≤ S := le_of_sub (start _)
end
theorem by_roots {a b r : R} {k : Nat} (hr : 0 ≤ r) (h : a ≤ (r ^ 2) ^ k * b + 0) : sqrt a ≤ r ^ k * sqrt b := by
  have none {a : R} (h : ¬0 ≤ a) : sqrt a = 0 := dif_neg h
  have pos := mul_nonneg (pow_nonneg hr k) (sqrt_nonneg b)
  have below : b ≤ sqrt b * sqrt b := by
    rcases Classical.em (0 ≤ b) with p | p
    · rw [sqrt_mul_self p]; exact le_refl _
    · rw [none p]; clear h pos none; grind
  rcases Classical.em (0 ≤ a) with p | p
  · rw [square_pow] at h
    exact le_of_squares pos (le_of_sub (of_eq (add_nonneg (sub_nonneg h) (mul_nonneg (square_nonneg (r ^ k)) (sub_nonneg below))) (by algebra)))
  · rwa [none p]
theorem by_nothing {u : E} {k : Nat} (h : sq u ≤ (1 : R) ^ k * 0 + 0) : ‖u‖ = 0 :=
  sqrt_eq (le_refl _) (le_antisymm (up_to h (by algebra)) (le_of_sub (of_eq (inner_self u) (by algebra))))
end Boundlab
`;
