#!/usr/bin/env node
// Old syntax: a Node that is too old must be able to read its sentence.
'use strict'

const OLDEST = 20

if (parseInt(process.versions.node, 10) < OLDEST) {
  console.error('Node ' + OLDEST + ' or later is needed, and this is ' + process.version + '.')
  process.exit(1)
}
import('../../lib/command.js')
