/** Deploys models to Operaton's repository, and reads them back. */
package org.chancery.engine.deployment;
