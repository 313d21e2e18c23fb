/** Case persistence beyond Operaton's own tables: the case row ({@code CH_CASE}) and its personal fields. */
package org.chancery.engine.persistence;
