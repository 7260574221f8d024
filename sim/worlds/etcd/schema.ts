/**
 * Validates the actions that a user or a scenario applies to the simulated etcd cluster (faults, client requests,
 * etcdctl lines): fields and bounds. Checks that depend on the current state are in `actions.ts`.
 */
import * as v from 'valibot'
import { topologyActionFields } from '../../topology/actions.ts'
import {
  createActionSchemas,
  fields,
  list,
  micros,
  createActionValidator,
  text,
  integer,
  optionalBoolean,
} from '../../kernel/schema.ts'
import { nameSchema } from '../../topology/description.ts'
import { TEXT_LIMIT } from './actions.ts'
import { LINE_LIMIT } from './console/console.ts'
import { LIMITS } from './description.ts'
import { MESSAGES } from './member/message-faults.ts'

export const REQUEST_LIMITS = {
  key: 100,
  value: 1_000,
  /** Raw console input, possibly several lines. */
  line: LINE_LIMIT,
  /** Conditions or operations of a transaction; etcd's own limit is --max-txn-ops 128. */
  operations: 20,
  /** Seconds (etcd: server/lease/lessor.go, MaxLeaseTTL). */
  ttl: 9_000_000_000,
} as const

const nonNegativeInteger = integer(0, Number.MAX_SAFE_INTEGER)
const key = text(REQUEST_LIMITS.key)
const value = text(REQUEST_LIMITS.value, 0)
const lease = v.optional(nonNegativeInteger)
/** End of a key range. As in etcd, a single zero byte means every key from `key` onwards. */
const end = v.union([v.literal('\0'), key], 'est la fin d’un intervalle de clés')
const rangeFields = { key, end: v.optional(end) }
const clientFields = { client: nameSchema, member: v.optional(nameSchema) }

const putRequest = fields({ kind: v.literal('put'), key, value, lease, prevKv: optionalBoolean })
const rangeRequest = fields({
  kind: v.literal('range'),
  ...rangeFields,
  revision: v.optional(nonNegativeInteger),
  limit: v.optional(nonNegativeInteger),
  serializable: optionalBoolean,
})
const deleteRequest = fields({ kind: v.literal('delete'), ...rangeFields, prevKv: optionalBoolean })
const operation = v.variant(
  'kind',
  [putRequest, rangeRequest, deleteRequest],
  'est une opération « put », « range » ou « delete »',
)
const operations = list(operation, 0, REQUEST_LIMITS.operations)
const condition = fields({
  key,
  target: v.picklist(
    ['version', 'create', 'mod', 'lease', 'value'],
    'est « version », « create », « mod », « lease » ou « value »',
  ),
  result: v.picklist(['=', '!=', '<', '>'], 'est =, !=, < ou >'),
  operand: v.union([value, nonNegativeInteger], 'est un texte ou un nombre entier'),
})

const withoutFields = (kind: string) => fields({ kind: v.literal(kind) })
const withMemberName = (kind: string) => fields({ kind: v.literal(kind), name: nameSchema })
const withLeaseId = (kind: string) => fields({ kind: v.literal(kind), id: nonNegativeInteger })

/** A non-default peer URL, e.g. "http://m4:2381". */
const address = v.optional(text(TEXT_LIMIT))

const call = v.variant(
  'kind',
  [
    putRequest,
    rangeRequest,
    deleteRequest,
    fields({
      kind: v.literal('txn'),
      compare: list(condition, 0, REQUEST_LIMITS.operations),
      success: operations,
      failure: operations,
    }),
    fields({ kind: v.literal('compact'), revision: nonNegativeInteger }),
    fields({ kind: v.literal('lease-grant'), id: nonNegativeInteger, ttl: integer(0, REQUEST_LIMITS.ttl) }),
    withLeaseId('lease-revoke'),
    withLeaseId('lease-keep-alive'),
    withLeaseId('lease-time-to-live'),
    fields({
      kind: v.literal('watch'),
      ...rangeFields,
      revision: v.optional(nonNegativeInteger),
      requireLeader: optionalBoolean,
    }),
    fields({ kind: v.literal('member-list'), serializable: optionalBoolean }),
    fields({ kind: v.literal('member-add'), name: nameSchema, learner: optionalBoolean, address }),
    fields({ kind: v.literal('member-update'), name: nameSchema, to: nameSchema, address }),
    withMemberName('member-promote'),
    withMemberName('member-remove'),
    withMemberName('move-leader'),
    ...['status', 'health', 'hash', 'alarm-list', 'alarm-disarm', 'snapshot-save', 'defrag', 'lease-list'].map(
      withoutFields,
    ),
  ],
  'est une demande connue',
)

const memberFields = { member: nameSchema }

const messageSelectorFields = {
  from: nameSchema,
  to: v.optional(nameSchema),
  message: v.optional(v.picklist(MESSAGES, 'est le type d’un message')),
  nth: v.optional(integer(1, 1_000)),
}

const fieldsByActionType: Readonly<Record<string, v.ObjectEntries>> = {
  ...topologyActionFields('member', nameSchema),
  'terminate': memberFields,
  'lose-message': messageSelectorFields,
  'double-message': messageSelectorFields,
  'delay-message': { ...messageSelectorFields, by: micros() },
  'slow-disk': { member: nameSchema, fsync: micros(), jitter: v.optional(micros()) },
  'start': {
    member: nameSchema,
    state: v.optional(v.picklist(['new', 'existing'], 'est « new » ou « existing »')),
    forceNewCluster: optionalBoolean,
    initialCluster: v.optional(list(text(TEXT_LIMIT), 1, LIMITS.members)),
  },
  'wipe-disk': memberFields,
  'roll-back-disk': { member: nameSchema, entries: integer(0, LIMITS.entries) },
  'restore': {
    member: nameSchema,
    backup: integer(0, 1_000),
    initialCluster: list(nameSchema, 1, LIMITS.members),
    token: v.optional(text(40)),
    bumpRevision: v.optional(nonNegativeInteger),
    markCompacted: optionalBoolean,
  },
  'write': { ...clientFields, key: v.optional(text(TEXT_LIMIT)), value: v.optional(text(TEXT_LIMIT, 0)) },
  'ask': { ...clientFields, call },
  'etcdctl': { client: nameSchema, line: text(REQUEST_LIMITS.line, 1, /^[^\ud800-\udfff]*$/u) },
  'interrupt': { client: nameSchema },
  'stop-client': { client: nameSchema },
  'start-client': { client: nameSchema },
  'nudge': {
    timers: list(fields({ member: nameSchema, ticks: integer(1, 10_000), later: micros() }), 1, LIMITS.members),
  },
}

export const actionSchemas = createActionSchemas(fieldsByActionType)
export const validateAction = createActionValidator(actionSchemas)
