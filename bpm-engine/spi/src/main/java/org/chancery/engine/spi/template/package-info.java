/** Task templates: the steps that a module adds to the modelling language. */
@NullMarked
package org.chancery.engine.spi.template;

import org.jspecify.annotations.NullMarked;
