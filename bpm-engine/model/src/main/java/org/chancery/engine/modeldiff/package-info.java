/**
 * Compares two revisions of a service (ADR 0044).
 *
 * <p>A file is parsed into {@link org.chancery.engine.modeldiff.ModelPart} objects, and all its content, recognised or
 * not, becomes a {@link org.chancery.engine.modeldiff.ModelProperty} of one of them. Parts are then matched and their
 * properties compared. Unknown differences are therefore always reported; the lists in this package only classify known
 * ones as formatting or cosmetic.
 */
package org.chancery.engine.modeldiff;
