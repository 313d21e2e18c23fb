/**
 * Task templates: the steps that an analyst configures instead of writing code. One {@link
 * org.chancery.engine.spi.template.TaskTemplate} declares a step to the model checks, the engine, backtests and the editor.
 */
package org.chancery.engine.template;
