import Boundlab.Tactics

/-! The classes of functions as textbooks define them, and the inequalities that proofs use. -/
namespace Boundlab
open Lean.Grind Std Space
variable {R : Type} [Reals R] {E : Type} [Space R E]

/-- g x is the gradient of f at x: f(y) - f(x) - ⟨g(x), y - x⟩ = o(|y - x|). -/
def Gradient (f : E → R) (g : E → E) : Prop := ∀ x ε, 0 < ε → ∃ δ, 0 < δ ∧ ∀ y, sq (y - x) ≤ δ * δ →
  (f y - f x - ⟪g x, y - x⟫) * (f y - f x - ⟪g x, y - x⟫) ≤ ε * ε * sq (y - x)
/-- |g(x) - g(y)| ≤ L |x - y| -/
def Lipschitz (L : R) (g : E → E) : Prop := ∀ x y, sq (g x - g y) ≤ L * L * sq (x - y)
/-- f - m/2 |·|² is convex. -/
def StronglyConvex (m : R) (f : E → R) : Prop := ∀ x y t, 0 ≤ t → t ≤ 1 →
  f (x + t * (y - x)) ≤ (1 - t) * f x + t * f y - m / 2 * (t * (1 - t)) * sq (y - x)
/-- f lies below its chords. -/
abbrev Convex (f : E → R) : Prop := StronglyConvex 0 f
/-- s is a subgradient of f at x. -/
def Subgradient (f : E → R) (x s : E) : Prop := ∀ y, f x + ⟪s, y - x⟫ ≤ f y
/-- The set contains the segment between any two of its points. -/
def ConvexSet (C : E → Prop) : Prop := ∀ a b, ∀ t : R, C a → C b → 0 ≤ t → t ≤ 1 → C (a + t * (b - a))
/-- x is the proximal step of h from z with the step size eta. -/
def Prox (eta : R) (h : E → R) (z x : E) : Prop := ∀ y, h x + sq (x - z) / (2 * eta) ≤ h y + sq (y - z) / (2 * eta)
/-- x is the point of C that is nearest to z. -/
def Projection (C : E → Prop) (z x : E) : Prop := C x ∧ ∀ y, C y → sq (x - z) ≤ sq (y - z)
/-- f lies between the parabolas with the curvatures m and L at each point. -/
structure Between (m L : R) (f : E → R) (g : E → E) : Prop where
  low : ∀ x y, f x + ⟪g x, y - x⟫ + m / 2 * sq (y - x) ≤ f y
  high : ∀ x y, f y ≤ f x + ⟪g x, y - x⟫ + L / 2 * sq (y - x)

/-- The mean value inequality: if φ does not grow to first order, then φ(1) ≤ φ(0). -/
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
theorem inner_le {s : R} (hs : 0 ≤ s) (u v : E) (h : sq u ≤ s * s * sq v) : ⟪u, v⟫ ≤ s * sq v ∧ -(s * sq v) ≤ ⟪u, v⟫ := by
  have a := cauchy_schwarz u v
  have b := mul_nonneg (inner_self v) (b := s * s * sq v - sq u) (by grind)
  exact abs_le (mul_nonneg hs (inner_self v)) (by grind)
/-- The estimate of the next proof, for a displacement q, a first-order error X and a change T of the slope. -/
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
/-- The upper (σ = 1) or lower (σ = -1) quadratic bound along a segment on which the gradient is L-Lipschitz. -/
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
/-- The estimate of the next proof: a tangent that lies above f at y crosses it near x. -/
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
/-- The first-order condition of strong convexity. -/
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
/-- The interpolation condition as a number that is nonnegative, with r = 1/(2(L - m)). -/
def above (m r fa fb : R) (a b ga gb : E) : R :=
  fa - fb - ⟪gb, a - b⟫ - m / 2 * sq (a - b) - r * sq (ga - gb - m * (a - b))
/-- It follows from the two parabolas at one point z. See Taylor, Hendrickx and Glineur (2017), Theorem 4. -/
theorem interpolation_at {m L r fa fb fz : R} {a b ga gb z : E} (hL : 0 < L - m) (hr : r = 1 / (2 * (L - m))) (hz : z = a - (1 / (L - m)) * (ga - gb - m * (a - b)))
    (low : fb + ⟪gb, z - b⟫ + m / 2 * sq (z - b) ≤ fz) (high : fz ≤ fa + ⟪ga, z - a⟫ + L / 2 * sq (z - a)) : 0 ≤ above m r fa fb a b ga gb :=
  of_eq (add_nonneg (sub_nonneg low) (sub_nonneg high)) (by subst hz; algebra)
theorem Between.along {m L : R} {f : E → R} {g : E → E} (h : Between m L f g) (x d : E) (s : R) : f (x - s * d) ≤ f x - s * ⟪g x, d⟫ + L / 2 * (s * s) * sq d := by
  have a := h.high x (x - s * d)
  have e : f x + ⟪g x, x - s * d - x⟫ + L / 2 * sq (x - s * d - x) = f x - s * ⟪g x, d⟫ + L / 2 * (s * s) * sq d := by algebra
  rw [e] at a; exact a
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
/-- A proximal step is a step against a subgradient at its end. -/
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
theorem Projection.normal {C : E → Prop} {z x y : E} (p : Projection C z x) (c : ∀ a b, ∀ t : R, C a → C b → 0 ≤ t → t ≤ 1 → C (a + t * (b - a))) (hy : C y) :
    0 ≤ ⟪z - x, x - y⟫ := by
  have := limit (a := 2 * ⟪z - x, x - y⟫) (b := sq (y - x)) (fun t t0 t1 => by
    have a := p.2 _ (c x y t p.1 hy (le_of_lt t0) t1)
    have e : sq (x + t * (y - x) - z) = sq (x - z) + 2 * t * ⟪z - x, x - y⟫ + t * t * sq (y - x) := by expanded; grind
    rw [e] at a; grind)
  grind
/-- The optimality condition of f + h. -/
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
/-- After an exact line search, the gradient is orthogonal to the line. -/
theorem Between.search {m L t : R} {f : E → R} {g : E → E} (h : Between m L f g) {x y d : E} (e : y = x - t * d) (least : ∀ s : R, f y ≤ f (x - s * d)) : 0 = ⟪g y, d⟫ := by
  have all : ∀ s : R, 0 ≤ s * -⟪g y, d⟫ + s * s * (L / 2 * sq d) := fun s => by
    have a := least (t + s)
    have b := h.along y d s
    have v : x - (t + s) * d = y - s * d := by rw [e]; algebra
    rw [v] at a; clear v e least h; grind
  have a := limit (fun s _ _ => all s)
  have b := limit (a := ⟪g y, d⟫) (b := L / 2 * sq d) (fun s _ _ => of_eq (all (-s)) (by clear all least; grind))
  clear all least; grind
theorem smul_of_sq {v : E} (z : sq v = 0) (a b : R) : a * v = b * v := by
  have : v = 0 := definite v 0 (by expand; grind)
  subst this; apply definite; expanded; grind

end Boundlab
