/** Task templates: the steps that a module adds to the modelling language. */
package org.chancery.engine.spi.template;
