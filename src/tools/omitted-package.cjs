// Replaces packages that Bolt does not call in Socket Mode with a fixed token, which is how Moveout runs it.
module.exports = function rejectCall() {
  throw new Error('This package is not part of this build. See src/tools/build.js.');
};
