/**
 * Legal rules that do not need the engine: identifiers, deadline calculation, decision tables and windows over
 * readings. Depends on no other Chancery package.
 */
package org.chancery.rules;
