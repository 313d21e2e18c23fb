/** Service rating (好差评): the follow-up of a poor rating (国办发〔2019〕51号). */
package org.chancery.processes.evl;
