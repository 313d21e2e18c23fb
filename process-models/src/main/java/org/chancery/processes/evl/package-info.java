/** P25 好差评: what follows a bad rating (国办发〔2019〕51号). */
package org.chancery.processes.evl;
