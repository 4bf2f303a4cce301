/** The tabs of the settings page, as they are named in the URL. */
export const SETTINGS_TABS = ['changes', 'directors', 'kernel', 'webhooks', 'users', 'manager'] as const;
