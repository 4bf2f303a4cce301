/** Finds the admin's login in the output of `sites add --with-wordpress`. */
export function readWordpressLogin(output: string): { name: string; password: string } {
  const [, name = '', password = ''] = /WordPress: user (\w+), password (\S+)/.exec(output) ?? [];
  return { name, password };
}
