import Boundlab.Rules

/-! Lemmas about norms that are not squared. They are not in the prelude: a file contains them if its proof uses them. -/
namespace Boundlab
open Lean.Grind Std Space
variable {R : Type} [Reals R] {E : Type} [Space R E] {a b L : R} {u v : E} {f : E → R} {g : E → E}

theorem norm_smul_le (s : R) (u : E) : ‖s * u‖ ≤ abs s * ‖u‖ := by
  have root : Root (abs s) (s * s) := ⟨abs_nonneg s, by rcases max_cases s (-s) with h | h <;> rw [abs, h.1] <;> grind⟩
  exact ((Root.norm _).le_iff (root.mul (Root.norm u))).mpr (.done (by algebra))
theorem inner_le_norms (u v : E) : ⟪u, v⟫ ≤ ‖u‖ * ‖v‖ :=
  have root := (Root.norm u).mul (Root.norm v)
  le_of_squares root.sign (root.square ▸ cauchy_schwarz u v)
/-- The triangle inequality. -/
theorem norm_add_le (first : ‖u‖ ≤ a) (second : ‖v‖ ≤ b) : ‖u + v‖ ≤ a + b := by
  have sum : ‖u + v‖ ≤ ‖u‖ + ‖v‖ :=
    ((Root.norm _).le_iff (Root.number (add_nonneg (norm_nonneg u) (norm_nonneg v)))).mpr
      (.drop 2 (sub_nonneg (inner_le_norms u v)) (.use 1 (Equal.sub (norm_sq u).symm) (.use 1 (Equal.sub (norm_sq v).symm) (.done (by algebra)))))
  grind
/-- A gradient step on a smooth convex function is nonexpansive. See Hardt, Recht and Singer (2016). -/
theorem Between.nonexpansive (h : Between 0 L f g) (pos : Has .strict L) (x y : E) (t : R) (low : Has .weak t) (high : t ≤ 2 / L) :
    ‖x - y - t * (g x - g y)‖ ≤ ‖x - y‖ := by
  have wide : Has .strict (2 * (L - 0)) := by equals 2 * L
  have room := sub_nonneg high
  refine ((Root.norm _).le_iff (Root.norm _)).mpr ?_
  refine .drop (2 * t) (sub_nonneg (h.interpolation wide x y)) (.drop (2 * t) (sub_nonneg (h.interpolation wide y x)) ?_)
  equals t * (2 / L - t) * sq (g x - g y)
end Boundlab
