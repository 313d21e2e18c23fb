/** The twin's workers. Each {@link org.chancery.features.city.twin.workers.TwinJobHandler} handles one kind of external task. */
package org.chancery.features.city.twin.workers;
