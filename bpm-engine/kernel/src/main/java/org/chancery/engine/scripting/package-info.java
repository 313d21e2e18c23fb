/** Makes Operaton evaluate FEEL, DMN and JUEL with our interpreters and limits, and store only our values. */
package org.chancery.engine.scripting;
