/** Holds back steps that cannot be undone until a quorum of witnesses has checked their case. */
package org.chancery.engine.finality;
