/**
 * A page translator replaces text nodes with its own. Vue goes on updating the detached ones, so the reader keeps the
 * former text. Only an element that holds nothing but text is safe, because Vue then replaces its whole content.
 */

/** `<template>`, `<slot>` and components leave their text among the nodes of another element. */
const NOT_AN_ELEMENT = 'VElement[rawName=/^(template$|slot$|[A-Z])/]'
const INTERPOLATION = 'VExpressionContainer[expression.type!="Literal"]'

/** An option of `vue/no-restricted-syntax`. */
export const untranslatableText = {
  selector: `:matches(${NOT_AN_ELEMENT}, VElement:has(> VElement)) > ${INTERPOLATION}`,
  message:
    'With a page translator, this text would no longer be updated. Give it an element of its own, such as <span>.',
}
