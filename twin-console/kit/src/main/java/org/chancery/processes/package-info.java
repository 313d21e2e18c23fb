/** Prepares the packs in {@code process-models} for a node: their files, the legal calendar and the field checks. */
package org.chancery.processes;
