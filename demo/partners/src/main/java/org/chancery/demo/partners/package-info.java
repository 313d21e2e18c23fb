/** Connects a demo to its partners: the simulated bank, and the other deployments of a demo federation. */
package org.chancery.demo.partners;
