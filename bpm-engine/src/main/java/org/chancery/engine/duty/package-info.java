/** Who works where, who stands in for whom, and handing tasks over. */
package org.chancery.engine.duty;
