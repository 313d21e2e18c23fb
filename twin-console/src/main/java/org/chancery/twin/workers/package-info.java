/** The twin's workers. Each {@link org.chancery.twin.workers.TwinJobHandler} handles one kind of external task. */
package org.chancery.twin.workers;
