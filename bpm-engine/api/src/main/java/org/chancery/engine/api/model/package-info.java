/** Deployed models and the files of a pack. */
@NullMarked
package org.chancery.engine.api.model;

import org.jspecify.annotations.NullMarked;
