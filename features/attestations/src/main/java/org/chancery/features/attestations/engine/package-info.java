/** The task templates, tables and services of attestations. */
package org.chancery.features.attestations.engine;
