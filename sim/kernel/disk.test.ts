import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { beginSync, crashDisk, createDisk, endSync, type Disk } from './disk.ts'
import { createRandom, streamOf } from './random.ts'

fc.configureGlobal({ seed: 20_261_120 })

const createTestDisk = (jitter = 0): Disk<string> =>
  createDisk({ fsync: 1000, jitter }, streamOf(createRandom(1), 'disk'))

describe('a disk', () => {
  it('loses unsynced records in a crash', () => {
    const disk = createTestDisk()
    disk.records.push('a')
    crashDisk(disk)
    expect(disk.records).toEqual([])
  })

  it('keeps what was synced', () => {
    const disk = createTestDisk()
    disk.records.push('a', 'b')
    beginSync(disk)
    endSync(disk)
    disk.records.push('c')
    crashDisk(disk)
    expect(disk.records).toEqual(['a', 'b'])
  })

  it('loses the records of an unfinished sync in a crash', () => {
    const disk = createTestDisk()
    disk.records.push('a')
    beginSync(disk)
    crashDisk(disk)
    expect(disk.records).toEqual([])
    // A new sync can start right after the crash.
    disk.records.push('b')
    beginSync(disk)
    endSync(disk)
    expect(disk.durable).toBe(1)
  })

  it('does not sync records written after the sync began', () => {
    const disk = createTestDisk()
    disk.records.push('a')
    beginSync(disk)
    disk.records.push('b')
    endSync(disk)
    crashDisk(disk)
    expect(disk.records).toEqual(['a'])
  })

  it('allows one sync at a time', () => {
    const disk = createTestDisk()
    beginSync(disk)
    expect(() => beginSync(disk)).toThrow('invariant disk/one-sync')
  })

  it('takes fsync plus up to jitter to sync', () => {
    expect(beginSync(createTestDisk())).toBe(1000)
    const disk = createTestDisk(500)
    const times = Array.from({ length: 400 }, () => {
      const time = beginSync(disk)
      endSync(disk)
      return time
    })
    expect(Math.min(...times)).toBeGreaterThanOrEqual(1000)
    expect(Math.max(...times)).toBeLessThanOrEqual(1500)
    expect(Math.max(...times) - Math.min(...times)).toBeGreaterThan(400)
  })

  it('keeps after a crash exactly the records written before the last completed sync began', () => {
    const steps = fc.array(fc.constantFrom('write', 'begin', 'end', 'crash'), { maxLength: 60 })
    fc.assert(
      fc.property(steps, list => {
        const disk = createTestDisk()
        let written = 0
        let syncingCount = -1
        let durable: string[] = []
        for (const step of list) {
          if (step === 'write') disk.records.push(String(written++))
          else if (step === 'begin' && syncingCount < 0) {
            syncingCount = disk.records.length
            beginSync(disk)
          } else if (step === 'end' && syncingCount >= 0) {
            durable = disk.records.slice(0, syncingCount)
            syncingCount = -1
            endSync(disk)
          } else if (step === 'crash') {
            syncingCount = -1
            crashDisk(disk)
            expect(disk.records).toEqual(durable)
          }
        }
        crashDisk(disk)
        expect(disk.records).toEqual(durable)
      }),
    )
  })
})
