import Boundlab.Convexity

/-! Functions that are smooth only on a sublevel set, and least-squares problems. -/
namespace Boundlab
open Lean.Grind Std Space
variable {R : Type} [Reals R] {E : Type} [Space R E]

/-- g is L-Lipschitz on every segment on which f is at most c. -/
def LipschitzBelow (L c : R) (f : E → R) (g : E → E) : Prop :=
  ∀ x y, (∀ t : R, 0 ≤ t → t ≤ 1 → f (x + t * (y - x)) ≤ c) → sq (g y - g x) ≤ L * L * sq (y - x)
/-- Cauchy sequences converge, as they do in every space of finite dimension. -/
def Complete (E : Type) [Space R E] : Prop := ∀ v : Nat → E, (∀ ε : R, 0 < ε → ∃ n, ∀ i j, n ≤ i → n ≤ j → sq (v i - v j) ≤ ε) →
  ∃ z, ∀ ε : R, 0 < ε → ∃ n, ∀ i, n ≤ i → sq (v i - z) ≤ ε

theorem Gradient.slope {f : E → R} {g : E → E} (hg : Gradient f g) (x v : E) {ε : R} (hε : 0 < ε) :
    ∃ δ, 0 < δ ∧ ∀ q : R, 0 ≤ q → q ≤ δ → f (x + q * v) ≤ f x + q * ⟪g x, v⟫ + ε * q ∧ f x + q * ⟪g x, v⟫ - ε * q ≤ f (x + q * v) := by
  obtain ⟨δ, hδ, near⟩ := hg x (ε / (1 + sq v)) (by positivity)
  refine ⟨δ / (1 + sq v), by positivity, fun q q0 q1 => ?_⟩
  have room := sub_nonneg (mul_le_of_le_div (by positivity) q1)
  have := near (x + q * v) (le_of_sub (of_eq (b := (δ - q * (1 + sq v)) * (δ + q * (1 + sq v)) + q ^ 2 * (1 + sq v + sq v ^ 2)) (by positivity) (by algebra)))
  have size := abs_le (a := f (x + q * v) - f x - q * ⟪g x, v⟫) (b := ε * q) (by positivity)
    (le_of_sub (of_eq (add_nonneg (sub_nonneg this) (b := (ε * q / (1 + sq v)) ^ 2 * (1 + sq v + sq v ^ 2)) (by positivity)) (by algebra)))
  exact ⟨le_of_sub (of_eq (sub_nonneg size.1) (by algebra)), le_of_sub (of_eq (sub_nonneg size.2) (by algebra))⟩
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
/-- A gradient step that is shorter than 2/L stays in the sublevel set, so the descent lemma applies. -/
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
theorem nonneg_of_near {a c : R} (hc : 0 < c) (h : ∀ ε, 0 < ε → 0 ≤ a + c * ε) : 0 ≤ a := Classical.byContradiction fun no => by
  have low := sub_pos (not_le.mp no)
  exact no (of_eq (mul_nonneg two (h ((0 - a) / c / 2) (by positivity))) (by algebra))
/-- A nonnegative sequence that contracts tends to 0. -/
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
/-- If H² ≥ m H, then H ≥ m on the orthogonal complement of its kernel, which is the closure of its range. -/
theorem curved {H : E → E} {m L : R} (complete : Complete E) (symmetric : ∀ u v, ⟪H u, v⟫ = ⟪H v, u⟫) (hm : 0 < m) (hL : 0 < L) (low : ∀ u, 0 ≤ ⟪H u, u⟫)
    (high : ∀ u : E, 0 ≤ L * sq u - ⟪H u, u⟫) (pl : ∀ u : E, 0 ≤ sq (H u) - m * ⟪H u, u⟫) {v : E} (across : ∀ z, H z = 0 → ⟪v, z⟫ = 0) : 0 ≤ ⟪H v, v⟫ - m * sq v := by
  have linear (a b : E) (s : R) : H (a - s * b) = H a - s * H b := Algebra.by_products fun c => by
    rw [symmetric, inner_sub, smul_left, symmetric a, symmetric b]; algebra
  have apart (a b : E) : H (a - b) = H a - H b := by have := linear a b 1; rwa [show (1 : R) * b = b by algebra, show (1 : R) * H b = H b by algebra] at this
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
/-- v is orthogonal to the set of points at which the gradient vanishes. -/
def Across (g : E → E) (x_star v : E) : Prop := ∀ z, g z = 0 → ⟪v, z - x_star⟫ = 0
theorem Across.zero {g : E → E} {x_star : E} : Across g x_star 0 := fun _ _ => inner_zero _
theorem Across.add {g : E → E} {x_star u v : E} (hu : Across g x_star u) (s : R) (hv : Across g x_star v) : Across g x_star (u + s * v) :=
  fun z flat => by rw [inner_add, smul_left, hu z flat, hv z flat]; algebra
theorem Across.of_eq {g : E → E} {x_star u v : E} (h : Across g x_star u) (e : v = u) : Across g x_star v := e ▸ h
/-- A convex quadratic with the PL inequality is strongly convex across its minimizers. -/
theorem least_squares {m L r : R} {f : E → R} {g : E → E} {x_star x : E} (complete : Complete E) (h : Between 0 L f g) (hm : 0 < m) (hL : 0 < L)
    (wide : 0 < L - m) (hr : r = 1 / (2 * (L - m))) (quadratic : ∀ a b, f b - f a = ⟪g a + g b, b - a⟫ / 2) (least : ∀ y, f x_star ≤ f y)
    (pl : ∀ y, sq (g y) ≥ 2 * m * (f y - f x_star)) (nearest : ∀ z, f z = f x_star → sq (x - x_star) ≤ sq (x - z)) :
    Across g x_star (x - x_star) ∧ (∀ a, Across g x_star (g a)) ∧
    ∀ a b, Across g x_star (a - x_star) → Across g x_star (b - x_star) → 0 ≤ above m r (f a) (f b) a b (g a) (g b) := by
  have star := h.stationary hL least
  have value (y : E) : f y = f x_star + ⟪g y, y - x_star⟫ / 2 := Equal.of_sub (Equal.of_eq (Equal.sub (quadratic x_star y)) (by rw [star]; algebra))
  have symmetric (a b : E) : ⟪g a, b - x_star⟫ = ⟪g b, a - x_star⟫ :=
    Equal.of_sub (Equal.of_eq (mul_zero (-2) (Equal.sub (quadratic a b))) (by rw [value a, value b]; algebra))
  have slopes (a z : E) (flat : g z = 0) : 0 = ⟪g a, z - x_star⟫ := by rw [symmetric, flat, inner_zero]
  have shift (u : E) : x_star + u - x_star = u := by algebra
  have values (u : E) : f (x_star + u) = f x_star + ⟪g (x_star + u), u⟫ / 2 := by rw [value, shift]
  refine ⟨fun z flat => ?_, fun a z flat => (slopes a z flat).symm, fun a b ha hb => ?_⟩
  · have all (t : R) : 0 ≤ t * (-2 * ⟪x - x_star, z - x_star⟫) + t * t * sq (z - x_star) := of_eq (sub_nonneg (nearest (x_star + t * (z - x_star)) (by
        rw [values, smul_right, ← slopes _ z flat]; algebra))) (by algebra)
    have a := limit fun t _ _ => all t
    have b := limit (a := 2 * ⟪x - x_star, z - x_star⟫) (b := sq (z - x_star)) fun t _ _ => of_eq (all (-t)) (by algebra)
    exact le_antisymm (le_of_sub (of_eq (div_nonneg a two) (by algebra))) (of_eq (div_nonneg b two) (by algebra))
  obtain ⟨y, hy⟩ : ∃ y, y = a - (1 / (L - m)) * (g a - g b - m * (a - b)) := ⟨_, rfl⟩
  have bowl := curved (H := fun u => g (x_star + u)) (v := y - b) complete (fun u v => by have := symmetric (x_star + u) (x_star + v); rwa [shift, shift] at this) hm hL
    (fun u => of_eq (mul_nonneg two (sub_nonneg (least (x_star + u)))) (by rw [values]; algebra))
    (fun u => of_eq (mul_nonneg two (sub_nonneg (h.high x_star (x_star + u)))) (by rw [values, star]; algebra))
    (fun u => of_eq (sub_nonneg (pl (x_star + u))) (by rw [values]; algebra))
    (fun z flat => (Equal.of_eq (Equal.add (mul_zero (L / (L - m)) (Equal.add (ha _ flat).symm (mul_zero (-1) (hb _ flat).symm)))
      (mul_zero (1 / (L - m)) (Equal.add (slopes b _ flat) (mul_zero (-1) (slopes a _ flat))))) (by unroll [hy]; algebra)).symm)
  have turn := Equal.add (Equal.sub (symmetric (x_star + (y - b)) y)) (Equal.sub (symmetric b (x_star + (y - b))))
  exact interpolation_at wide hr hy (le_of_sub (of_eq (div_nonneg (add_nonneg (add_nonneg bowl (le_of_eq turn))
    (le_of_eq (mul_zero (-2) (Equal.sub (quadratic b y))))) two) (by algebra))) (h.high a y)

end Boundlab
