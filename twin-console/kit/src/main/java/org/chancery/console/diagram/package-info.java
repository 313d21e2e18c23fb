/** BPMN diagrams that show a case's position. */
package org.chancery.console.diagram;
