// Runs Adadelta and SGD of TensorFlow.js on the same gradients.
import '@tensorflow/tfjs-backend-cpu';
import tf from '@tensorflow/tfjs-core';

for (const name of ['adadelta', 'sgd']) {
  const x = tf.variable(tf.scalar(0));
  const optimizer = tf.train[name](0.5);
  const weights = [1, 100, -8, 0.25].map((gradient) => {
    optimizer.applyGradients({ [x.name]: tf.scalar(gradient) });
    return x.dataSync()[0];
  });
  console.log(name, ...weights);
}
