/** The twin's workers. Each {@link org.chancery.twin.work.Topic} handles one kind of external task. */
package org.chancery.twin.work;
