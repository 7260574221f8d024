/** Stops under a Node older than `engines` asks for. Written in old syntax so that any version can run it. */
'use strict'

const oldest = parseInt(require('../../package.json').engines.node.replace('>=', ''), 10)

if (parseInt(process.versions.node, 10) < oldest) {
  console.error(`Node ${oldest} or later is needed, and this is ${process.version}. Get it from https://nodejs.org.`)
  process.exit(1)
}
