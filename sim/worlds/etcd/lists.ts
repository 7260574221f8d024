/**
 * Removes the item at index `i`. Uses `pop` for the last item (the common case), because `pop` keeps the array's
 * capacity, while an array emptied by `shift` or `splice` reallocates on the next push.
 */
export function removeAt(list: unknown[], i: number): void {
  if (i === list.length - 1) list.pop()
  else list.splice(i, 1)
}

export function addToGroup<Key, Item>(groups: Map<Key, Item[]>, key: Key, item: Item): void {
  const group = groups.get(key)
  if (group) group.push(item)
  else groups.set(key, [item])
}
