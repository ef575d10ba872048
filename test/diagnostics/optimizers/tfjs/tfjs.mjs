/** The optimizers of TensorFlow.js, as a module for `boundlab optimizer`. */
import '@tensorflow/tfjs-backend-cpu';
import tf from '@tensorflow/tfjs-core';

tf.enableProdMode();

export const library = `tfjs ${tf.version_core}`;

const adapt = (create) => (weights, settings, shape) => {
  const x = tf.variable(tf.tensor(weights, shape));
  const optimizer = create(settings);
  return (gradient) => {
    tf.tidy(() => optimizer.applyGradients({ [x.name]: tf.tensor(gradient, shape) }));
    return x.dataSync();
  };
};

export const sgd = adapt(({ lr }) => tf.train.sgd(lr));
export const momentum = adapt(({ lr, beta }) => tf.train.momentum(lr, beta));
export const nesterov = adapt(({ lr, beta }) => tf.train.momentum(lr, beta, true));
export const adam = adapt(({ lr }) => tf.train.adam(lr));
export const adamax = adapt(({ lr }) => tf.train.adamax(lr));
export const adagrad = adapt(({ lr }) => tf.train.adagrad(lr));
export const adadelta = adapt(({ lr, beta, eps }) => tf.train.adadelta(lr, beta, eps));
export const rmsprop = adapt(({ lr, beta, eps }) => tf.train.rmsprop(lr, beta, 0, eps));
export const centeredRmsprop = adapt(({ lr, beta, eps }) => tf.train.rmsprop(lr, beta, 0, eps, true));
