import Boundlab.Tactics

/-! Means over components, and expectations over independent draws. -/
namespace Boundlab
open Lean.Grind Std Space
variable {R : Type} [Reals R] {E : Type} [Space R E] {Ω Θ P : Type} {n : Nat}

/-- A weighted sum of the values of a function at finitely many outcomes. -/
inductive FiniteSum : ((Ω → R) → R) → Prop
  | point (ω : Ω) : FiniteSum fun a => a ω
  | combine (s t : R) {m m' : (Ω → R) → R} : FiniteSum m → FiniteSum m' → FiniteSum fun a => s * m a + t * m' a
/-- A probability distribution with any finite number of outcomes, given by its expectation. -/
structure Chance (R : Type) [Reals R] (Ω : Type) where
  mean : (Ω → R) → R
  finite : FiniteSum mean
  one : mean (fun _ => 1) = 1
  nonneg : ∀ a : Ω → R, (∀ ω, 0 ≤ a ω) → 0 ≤ mean a
/-- The random vector g has the expectation m. -/
def Unbiased (M : Chance R Ω) (g : Ω → E) (m : E) : Prop := ∀ v, M.mean (fun ω => ⟪g ω, v⟫) = ⟪m, v⟫

theorem FiniteSum.linear {m : (Ω → R) → R} (h : FiniteSum m) (s t : R) (a b : Ω → R) : m (fun ω => s * a ω + t * b ω) = s * m a + t * m b := by
  induction h with
  | point => rfl
  | combine _ _ _ _ one two => simp only [one, two]; algebra
theorem FiniteSum.bind {m : (Ω → R) → R} (h : FiniteSum m) {k : Ω → (Θ → R) → R} (each : ∀ ω, FiniteSum (k ω)) : FiniteSum fun a => m fun ω => k ω a := by
  induction h with
  | point ω => exact each ω
  | combine s t _ _ one two => exact .combine s t one two
theorem FiniteSum.swap {m : (Ω → R) → R} {k : (Θ → R) → R} (h : FiniteSum m) (other : FiniteSum k) (a : Ω → Θ → R) :
    m (fun ω => k (a ω)) = k fun θ => m fun ω => a ω θ := by
  induction h with
  | point => rfl
  | combine _ _ _ _ one two => simp only [other.linear, one, two]
theorem FiniteSum.nonempty {m : (Ω → R) → R} (h : FiniteSum m) : Nonempty Ω := by
  induction h with
  | point ω => exact ⟨ω⟩
  | combine _ _ _ _ one => exact one

namespace Chance
variable (M : Chance R Ω) (N : Chance R Θ)
theorem congr {a b : Ω → R} (h : ∀ ω, a ω = b ω) : M.mean a = M.mean b := congrArg _ (funext h)
theorem add (a b : Ω → R) : M.mean (fun ω => a ω + b ω) = M.mean a + M.mean b := (M.congr fun _ => by algebra).trans ((M.finite.linear 1 1 a b).trans (by algebra))
theorem sub (a b : Ω → R) : M.mean (fun ω => a ω - b ω) = M.mean a - M.mean b := (M.congr fun _ => by algebra).trans ((M.finite.linear 1 (-1) a b).trans (by algebra))
theorem mul (c : R) (a : Ω → R) : M.mean (fun ω => c * a ω) = c * M.mean a := (M.congr fun _ => by algebra).trans ((M.finite.linear c 0 a a).trans (by algebra))
theorem const (c : R) : M.mean (fun _ => c) = c := (M.congr fun _ => by algebra).trans ((M.mul c fun _ => 1).trans (by rw [M.one]; algebra))
theorem swap (a : Ω → Θ → R) : M.mean (fun ω => N.mean (a ω)) = N.mean fun θ => M.mean fun ω => a ω θ := M.finite.swap N.finite a
theorem mono {a b : Ω → R} (h : ∀ ω, a ω ≤ b ω) : M.mean a ≤ M.mean b := le_of_sub (M.sub b a ▸ M.nonneg _ fun ω => sub_nonneg (h ω))
/-- The distribution with one outcome. -/
def point (ω : Ω) : Chance R Ω := ⟨fun a => a ω, .point ω, rfl, fun _ h => h ω⟩
def bind (K : Ω → Chance R Θ) : Chance R Θ :=
  ⟨fun a => M.mean fun ω => (K ω).mean a, M.finite.bind fun ω => (K ω).finite, by simp only [const], fun a h => M.nonneg _ fun ω => (K ω).nonneg a h⟩
/-- Two independent draws. -/
def and : Chance R (Ω × Θ) := M.bind fun ω => N.bind fun θ => point (ω, θ)
end Chance

/-- Replaces draw number n. -/
def redraw (ω : Nat → Ω) (n : Nat) (a : Ω) : Nat → Ω := fun j => if j = n then a else ω j
/-- n independent draws, with the numbers 0 to n - 1. -/
noncomputable def Chance.several (M : Chance R Ω) : Nat → Chance R (Nat → Ω)
  | 0 => .point fun _ => Classical.choice M.finite.nonempty
  | n + 1 => (M.several n).bind fun ω => M.bind fun a => .point (redraw ω n a)
theorem Chance.several_succ (M : Chance R Ω) (φ : (Nat → Ω) → R) :
    (M.several (n + 1)).mean φ = (M.several n).mean fun ω => M.mean fun a => φ (redraw ω n a) := rfl
theorem redraw_same (ω : Nat → Ω) (n : Nat) (a : Ω) : redraw ω n a n = a := if_pos rfl
theorem redraw_other (ω : Nat → Ω) {n j : Nat} (a : Ω) (h : j ≠ n) : redraw ω n a j = ω j := if_neg h
theorem redraw_twice (ω : Nat → Ω) (n : Nat) (a b : Ω) : redraw (redraw ω n a) n b = redraw ω n b := by funext j; unfold redraw; grind
theorem redraw_comm (ω : Nat → Ω) {j : Nat} (a b : Ω) (h : j < n) : redraw (redraw ω n a) j b = redraw (redraw ω j b) n a := by funext j; unfold redraw; grind

/-- Sums and means over the components 0 to n - 1. -/
def sum : {n : Nat} → (Fin n → R) → R
  | 0, _ => 0
  | n + 1, a => sum (fun i : Fin n => a i.castSucc) + a (Fin.last n)
def vectorSum : {n : Nat} → (Fin n → E) → E
  | 0, _ => 0
  | n + 1, u => vectorSum (fun i : Fin n => u i.castSucc) + u (Fin.last n)
def mean (a : Fin n → R) : R := 1 / (n : R) * sum a
def vectorMean (u : Fin n → E) : E := (1 / (n : R)) * vectorSum u
/-- One gossip step with the matrix W. -/
def mix (W : Fin n → Fin n → R) (u : Fin n → E) (i : Fin n) : E := vectorSum fun j => W i j * u j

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
theorem sum_finite (ω : Ω) (c : R) (p : Fin n → Ω) : FiniteSum fun a : Ω → R => c * sum fun i => a (p i) := by
  induction n with
  | zero => exact cast (congrArg FiniteSum (funext fun _ => by simp only [sum]; algebra)) (FiniteSum.combine (0 : R) 0 (.point ω) (.point ω))
  | succ n ih => exact cast (congrArg FiniteSum (funext fun _ => by simp only [sum]; algebra)) (FiniteSum.combine 1 c (ih fun i => p i.castSucc) (.point (p (Fin.last n))))
theorem count_pos (n : Nat) [NeZero n] : (0 : R) < n := cast_pos (Nat.pos_of_neZero n)

theorem mean_one [NeZero n] : mean (fun _ : Fin n => (1 : R)) = 1 := by have := count_pos (R := R) n; rw [mean, sum_const]; algebra
theorem mean_nonneg {a : Fin n → R} (h : ∀ i, Has .weak (a i)) : Has .weak (mean a) := mul_nonneg (by positivity) (sum_nonneg h)

/-- The uniform distribution on 0 to n - 1. -/
def uniform (R : Type) [Reals R] (n : Nat) [NeZero n] : Chance R (Fin n) :=
  ⟨mean, sum_finite 0 _ id, mean_one, fun _ => mean_nonneg⟩
theorem uniform_mean [NeZero n] (a : Fin n → R) : (uniform R n).mean a = mean a := rfl
theorem mean_inner (u : Fin n → E) (v : E) : ⟪vectorMean u, v⟫ = mean fun i => ⟪u i, v⟫ := by rw [vectorMean, smul_left, sum_inner, mean]
theorem Unbiased.of_mean [NeZero n] {u : Fin n → E} {m : E} (h : vectorMean u = m) : Unbiased (uniform R n) u m := fun v => h ▸ (mean_inner u v).symm

deriving instance DecidableEq for Sign
theorem Chance.has (M : Chance R Ω) {c : Sign} {a : Ω → R} (h : ∀ ω, Has c (a ω)) (weak : c ≠ .strict := by decide) : Has c (M.mean a) :=
  match c with
  | .zero => ((M.congr fun ω => (h ω).symm).trans (M.const 0)).symm
  | .weak => M.nonneg a h
  | .strict => (weak rfl).elim

/-- `get` reads a part of the outcome that has the distribution N and is independent of the rest, and `set` replaces it. -/
structure Draw (M : Chance R P) (N : Chance R Ω) (get : P → Ω) (set : P → Ω → P) : Prop where
  get_set : ∀ p a, get (set p a) = a
  set_set : ∀ p a b, set (set p a) b = set p b
  law : ∀ φ, M.mean φ = M.mean fun p => N.mean fun a => φ (set p a)

theorem Chance.draw (M : Chance R Ω) (n j : Nat) (h : j < n) : Draw (M.several n) M (fun ω => ω j) (fun ω a => redraw ω j a) := by
  refine ⟨(redraw_same · j), (redraw_twice · j), ?_⟩
  induction h with
  | refl => intro φ; simp only [Nat.succ_eq_add_one, M.several_succ, redraw_twice, M.const]
  | @step n h ih =>
    intro φ
    simp only [Nat.succ_eq_add_one, M.several_succ, redraw_comm _ _ _ h]
    exact (ih _).trans ((M.several n).congr fun _ => M.swap M _)
namespace Draw
variable {M : Chance R P} {N : Chance R Ω} {K : Chance R Θ} {get : P → Ω} {set : P → Ω → P}
theorem comp {get' : Ω → Θ} {set' : Ω → Θ → Ω} (D : Draw M N get set) (D' : Draw N K get' set') : Draw M K (fun p => get' (get p)) (fun p a => set p (set' (get p) a)) := by
  refine ⟨fun _ _ => by simp only [D.get_set, D'.get_set], fun _ _ _ => by simp only [D.get_set, D.set_set, D'.set_set], fun φ => ?_⟩
  refine (D.law _).trans (Eq.trans (M.congr fun p => ?_) (D.law _).symm)
  simp only [D.get_set, D.set_set]; exact D'.law _
theorem first (D : Draw M (N.and K) get' set') : Draw M N (fun p => (get' p).1) (fun p a => set' p (a, (get' p).2)) :=
  D.comp (get' := Prod.fst) (set' := fun p a => (a, p.2)) ⟨fun _ _ => rfl, fun _ _ _ => rfl, fun φ => (N.swap K _).trans (N.const _).symm⟩
theorem second (D : Draw M (N.and K) get' set') : Draw M K (fun p => (get' p).2) (fun p a => set' p ((get' p).1, a)) :=
  D.comp (get' := Prod.snd) (set' := fun p a => (p.1, a)) ⟨fun _ _ => rfl, fun _ _ _ => rfl, fun _ => N.congr fun _ => (K.const _).symm⟩
theorem member (D : Draw M (N.several n) get' set') (j : Nat) (h : j < n) : Draw M N (fun p => get' p j) (fun p a => set' p (redraw (get' p) j a)) :=
  D.comp (N.draw n j h)
/-- The tower property: a sign of the expectation over one draw, for every value of the others, is that of the whole expectation. -/
theorem has {c : Sign} (D : Draw M N get set) (φ : P → Ω → R) (known : ∀ p a b, φ (set p a) b = φ p b) (h : ∀ p, Has c (N.mean (φ p))) (weak : c ≠ .strict := by decide) :
    Has c (M.mean fun p => φ p (get p)) := by
  rw [D.law]; simp only [D.get_set, known]; exact M.has h weak
end Draw

namespace Unbiased
variable {M : Chance R Ω} {g h : Ω → E} {m m' : E}
theorem noise (u : Unbiased M g m) : Unbiased M (fun ω => g ω - m) 0 := fun v => by simp only [inner_sub, M.sub, M.const, u v]; algebra
theorem sub (u : Unbiased M g 0) (v : Unbiased M h 0) : Unbiased M (fun ω => g ω - h ω) 0 := fun w => by simp only [inner_sub, M.sub, u w, v w]; algebra
theorem zero : Unbiased M (fun _ => (0 : E)) 0 := fun _ => M.const _
theorem add (u : Unbiased M g 0) (s : R) (v : Unbiased M h 0) : Unbiased M (fun ω => g ω + s * h ω) 0 := fun w => by
  simp only [inner_add, smul_left, M.add, M.mul, u w, v w]; algebra
theorem orthogonal (u : Unbiased M g 0) (v : E) : Has .zero (M.mean fun ω => ⟪g ω, v⟫) := ((u v).trans (inner_zero v)).symm
/-- The mean of a table that is a constant plus a table with the mean 0. -/
theorem mean_eq [NeZero n] {d u : Fin n → E} (centered : Unbiased (uniform R n) d 0) (e : ∀ i, u i = m + d i) : vectorMean u = m :=
  Algebra.by_products fun v => by simp only [mean_inner, e, inner_add, ← uniform_mean, Chance.add, Chance.const, centered v]; algebra

variable [NeZero n] {e : Fin n → Ω → E}
theorem worker (u : ∀ i, Unbiased M (e i) 0) (i : Fin n) : Unbiased (M.several n) (fun a => e i (a i)) 0 := fun v =>
  ((M.draw n i i.isLt).has (fun _ a => ⟪e i a, v⟫) (fun _ _ _ => rfl) fun _ => (u i).orthogonal v).symm.trans (inner_zero v).symm
theorem workers (u : ∀ i, Unbiased M (e i) 0) : Unbiased (M.several n) (fun a => vectorMean fun i => e i (a i)) 0 := fun v => by
  simp only [mean_inner, ← uniform_mean, (M.several n).swap, worker u _ v, Chance.const]
/-- The mean of n independent errors has 1/n of their mean square. -/
theorem independent (u : ∀ i, Unbiased M (e i) 0) :
    Has .zero ((M.several n).mean fun a => sq (vectorMean fun i => e i (a i)) - 1 / (n : R) * mean fun i => sq (e i (a i))) := by
  have row (i : Fin n) : (M.several n).mean (fun a => ⟪e i (a i), vectorMean fun j => e j (a j)⟫) = 1 / (n : R) * (M.several n).mean fun a => sq (e i (a i)) := by
    simp only [fun a : Nat → Ω => inner_comm (e i (a i)) (vectorMean fun j => e j (a j)), mean_inner, ← uniform_mean, (M.several n).swap]
    rw [uniform_mean, mean, sum_single i fun j ne => ?_]
    exact ((M.draw n j j.isLt).has (fun ω a => ⟪e j a, e i (ω i)⟫) (fun ω a _ => by rw [redraw_other ω a (Fin.val_ne_of_ne ne.symm)]) fun _ => (u j).orthogonal _).symm
  show 0 = _
  simp only [Chance.sub, Chance.mul, sq, mean_inner, ← uniform_mean, (M.several n).swap, row]; algebra
end Unbiased

theorem Chance.bound (M : Chance R Ω) {a : Ω → R} {c : R} (h : M.mean a ≤ c) : Has .weak (M.mean fun ω => c - a ω) := by rw [M.sub, M.const]; exact sub_nonneg h
theorem Chance.value (M : Chance R Ω) {a : Ω → R} {c : R} (h : M.mean a = c) : Has .zero (M.mean fun ω => c - a ω) := by rw [M.sub, M.const]; exact Equal.sub h
open Classical in
theorem indicator [NeZero n] (c : Fin n) (q : R) : Has .zero ((uniform R n).mean fun a => ((if a = c then (1 : R) else 0) - 1 / (n : R)) * q) := by
  refine Eq.symm (((uniform R n).congr fun _ => CommSemiring.mul_comm ..).trans ?_)
  rw [Chance.mul, Chance.sub, Chance.const, uniform_mean, mean, sum_single c fun j ne => if_neg ne, if_pos rfl]; algebra
theorem vectorSum_multiples (a : Fin n → R) (v : E) : vectorSum (fun j => a j * v) = sum a * v := by
  induction n with
  | zero => simp only [vectorSum, sum]; algebra
  | succ n ih => simp only [vectorSum, sum, ih]; algebra
theorem mix_const {W : Fin n → Fin n → R} (rows : ∀ i, sum (fun j => W i j) = 1) (v : E) (i : Fin n) : mix W (fun _ => v) i = v := by
  simp only [mix, vectorSum_multiples, rows]; algebra
theorem mix_mean [NeZero n] {W : Fin n → Fin n → R} (columns : ∀ j, sum (fun i => W i j) = 1) (u : Fin n → E) : vectorMean (fun i => mix W u i) = vectorMean u :=
  Algebra.by_products fun c => by
    have pos := count_pos (R := R) n
    have total (a : Fin n → R) : sum a = n * (uniform R n).mean a := by rw [uniform_mean, mean]; algebra
    simp only [mean_inner, mix, sum_inner, smul_left, ← uniform_mean, total, Chance.mul]
    rw [Chance.swap, ← Chance.mul]
    refine Chance.congr _ fun j => ?_
    simp only [fun i => CommSemiring.mul_comm (W i j) ⟪u j, c⟫]
    rw [← Chance.mul, ← Semiring.mul_one ⟪u j, c⟫, ← columns j, total]; simp only [Chance.mul]
    have one := (total _).symm.trans (columns j)
    grind
end Boundlab
