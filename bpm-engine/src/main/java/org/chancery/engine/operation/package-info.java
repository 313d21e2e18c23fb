/** Mending running cases: incidents, variables, tokens, versions. */
package org.chancery.engine.operation;
