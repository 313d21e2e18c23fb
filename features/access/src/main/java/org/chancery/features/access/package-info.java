/** Access policies, consent and the data tracker; see {@code docs/reference/access.md}. */
package org.chancery.features.access;
