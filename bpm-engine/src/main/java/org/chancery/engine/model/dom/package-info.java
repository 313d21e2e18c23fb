/** Reads the elements of BPMN files, for the model rules and the linter. */
package org.chancery.engine.model.dom;
