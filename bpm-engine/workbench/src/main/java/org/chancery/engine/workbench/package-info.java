/** Registers the services with which analysts draft, test and release models. */
package org.chancery.engine.workbench;
