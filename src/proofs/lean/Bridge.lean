/-
NOT COMPILED: no Lean has checked this file. It is a draft, and nothing that boundlab says rests on it.

The bridge from Prelude.lean to mathlib's own notions. With these instances a theorem that `prove --lean` has written is one about ℝ and
any real inner product space; the three lemmas give its hypotheses from those of mathlib. Put Prelude.lean beside it, in a project that
has mathlib for the same Lean.
-/
import Mathlib.Analysis.Calculus.Gradient.Basic
import Mathlib.Analysis.Convex.Function
import Mathlib.Analysis.InnerProductSpace.Basic
import Prelude

/-- ℝ is an ordered field in the sense of `grind` already; completeness is its least upper bound. -/
noncomputable instance : Boundlab.Reals ℝ where
  complete S member bound := by
    obtain ⟨b, hb⟩ := bound
    obtain ⟨c, hc⟩ := Real.exists_isLUB (s := {a | S a}) member ⟨b, fun a ha => hb a ha⟩
    exact ⟨c, fun a ha => hc.1 ha, fun d hd => hc.2 fun a ha => hd a ha⟩

variable {E : Type} [NormedAddCommGroup E] [InnerProductSpace ℝ E]

/-- Any real inner product space, of any dimension. -/
noncomputable instance : Boundlab.Space ℝ E where
  smul s a := s • a
  inner a b := inner ℝ a b
  inner_comm a b := real_inner_comm b a
  inner_add := inner_add_left
  inner_sub := inner_sub_left
  inner_smul s a b := real_inner_smul_left a b s
  inner_zero := inner_zero_left
  inner_self _ := real_inner_self_nonneg
  definite _ _ h := sub_eq_zero.mp (inner_self_eq_zero.mp h)

namespace Bridge

theorem sq_eq (a : E) : Boundlab.sq a = Norm.norm a ^ 2 := real_inner_self_eq_norm_sq a

theorem convex {f : E → ℝ} (h : ConvexOn ℝ Set.univ f) : Boundlab.Convex f := fun x y t low high => by
  have chord := h.2 (Set.mem_univ x) (Set.mem_univ y) (sub_nonneg.mpr high) low (by ring)
  have point : x + t • (y - x) = (1 - t) • x + t • y := by module
  show f (x + t • (y - x)) ≤ _
  simpa [point] using chord

theorem lipschitz {L : NNReal} {g : E → E} (h : LipschitzWith L g) : Boundlab.Lipschitz (L : ℝ) g := fun x y => by
  rw [sq_eq, sq_eq]
  nlinarith [pow_le_pow_left₀ (norm_nonneg _) (h.norm_sub_le x y) 2]

theorem gradient [CompleteSpace E] {f : E → ℝ} {g : E → E} (h : ∀ x, HasGradientAt f (g x) x) : Boundlab.Gradient f g := fun x ε small => by
  obtain ⟨δ, positive, near⟩ := Metric.eventually_nhds_iff.mp ((hasGradientAt_iff_isLittleO.mp (h x)).def small)
  refine ⟨δ / 2, half_pos positive, fun y close => ?_⟩
  rw [sq_eq] at close ⊢
  have error := near (y := y) (by rw [dist_eq_norm]; nlinarith [norm_nonneg (y - x)])
  have squares := mul_self_le_mul_self (norm_nonneg _) error
  rw [Real.norm_eq_abs, abs_mul_abs_self] at squares
  exact squares.trans_eq (by ring)

end Bridge
