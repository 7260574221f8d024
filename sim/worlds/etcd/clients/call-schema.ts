/** Validates the fields and bounds of a request that a user or a scenario sends to the simulated etcd cluster. */
import * as v from 'valibot'
import { fields, list, text, integer, optionalBoolean } from '../../../kernel/schema.ts'
import { nameSchema } from '../../../topology/description.ts'

export const TEXT_LIMIT = 40

export const REQUEST_LIMITS = {
  key: 100,
  value: 1_000,
  /** Conditions or operations of a transaction; etcd's own limit is --max-txn-ops 128. */
  operations: 20,
  /** Seconds (etcd: server/lease/lessor.go, MaxLeaseTTL). */
  ttl: 9_000_000_000,
} as const

export const nonNegativeInteger = integer(0, Number.MAX_SAFE_INTEGER)
const key = text(REQUEST_LIMITS.key)
const value = text(REQUEST_LIMITS.value, 0)
const lease = v.optional(nonNegativeInteger)
/** End of a key range. As in etcd, a single zero byte means every key from `key` onwards. */
const end = v.union([v.literal('\0'), key], 'doit être la fin d’un intervalle de clés')
const rangeFields = { key, end: v.optional(end) }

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
  'doit être une opération « put », « range » ou « delete »',
)
const operations = list(operation, 0, REQUEST_LIMITS.operations)
const condition = fields({
  key,
  target: v.picklist(
    ['version', 'create', 'mod', 'lease', 'value'],
    'doit être « version », « create », « mod », « lease » ou « value »',
  ),
  result: v.picklist(['=', '!=', '<', '>'], 'doit être =, !=, < ou >'),
  operand: v.union([value, nonNegativeInteger], 'doit être un texte ou un nombre entier'),
})

const withoutFields = <Kind extends string>(kind: Kind) => fields({ kind: v.literal(kind) })
const withMemberName = <Kind extends string>(kind: Kind) => fields({ kind: v.literal(kind), name: nameSchema })
const withLeaseId = <Kind extends string>(kind: Kind) => fields({ kind: v.literal(kind), id: nonNegativeInteger })

/** A non-default peer URL, e.g. "http://m4:2381". */
const address = v.optional(text(TEXT_LIMIT))

export const callSchema = v.variant(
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
    fields({
      kind: v.literal('lease-grant'),
      id: nonNegativeInteger,
      /** Seconds, as in etcd. */
      ttl: integer(0, REQUEST_LIMITS.ttl),
    }),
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
    ...(
      ['status', 'health', 'hash', 'alarm-list', 'alarm-disarm', 'snapshot-save', 'defrag', 'lease-list'] as const
    ).map(withoutFields),
  ],
  'doit être une demande connue',
)
